import { afterEach, expect, it } from "@jest/globals";
import { checkTranslationEngine } from "../../src/cli/doctor/translation.js";
import { readConfig } from "../../src/config.js";
import { completion, type Program, TranslationEngine } from "../support/translation-engine.js";

let engine: TranslationEngine;
afterEach(() => engine.close());

async function findings(variables = {}): Promise<string[]> {
  const config = readConfig({ ...engine.environment, ...variables });
  const lines = [];
  for await (const { level, subject, message } of checkTranslationEngine(config))
    lines.push(`${level} ${subject}: ${message}`);
  return lines;
}

const APPROVAL = expect.stringMatching(/^ok TRANSLATION_URL: /);

it("names the variable to change, and no secret", async () => {
  engine = await TranslationEngine.start("vLLM");
  engine.key = "hidden";
  for (const [variables, line] of [
    [{ TRANSLATION_KEY: "wrong" }, /^warning TRANSLATION_KEY: The engine refuses the key/],
    [{ TRANSLATION_MODEL: "other" }, /^warning TRANSLATION_MODEL: .* no model "other".*\/v1\/models lists/],
    [
      { TRANSLATION_URL: `${engine.url}/api?key=hidden` },
      /^warning TRANSLATION_URL: \S*\/api\/v1\/chat\/completions answers/,
    ],
    [{ TRANSLATION_URL: engine.url.replace("http", "https") }, /^warning TRANSLATION_URL: TLS with/],
  ] as const)
    expect(await findings(variables)).toEqual([expect.stringMatching(line)]);
});

it("warns about plain HTTP to another machine before it sends anything", async () => {
  engine = await TranslationEngine.start();
  const config = readConfig(engine.environment);
  const translationEngine = { ...config.translationEngine!, destination: "http://mt.example.org" };
  const { value } = await checkTranslationEngine({ ...config, translationEngine }).next();
  expect(value).toMatchObject({ level: "warning", message: expect.stringContaining("unencrypted") });
  expect(engine.requests).toEqual([]);
});

it.each<[Program, TranslationEngine["thinks"]]>([
  ["llama.cpp", "endlessly"],
  ["Ollama", "endlessly"],
  ["vLLM", "briefly"],
])("names a setting that helps if the model of %s thinks %s", async (program, thinks) => {
  engine = Object.assign(await TranslationEngine.start(program), { thinks });
  const lines = await findings();
  expect(lines).toEqual([expect.stringMatching(/^warning TRANSLATION_REQUEST: The model thinks.*without thinking: /)]);
  expect(await findings({ TRANSLATION_REQUEST: /\{.*/.exec(lines[0]!)![0] })).toEqual([APPROVAL, APPROVAL, APPROVAL]);
});

it("does not recommend the setting for a model that thinks in spite of it", async () => {
  engine = await TranslationEngine.start();
  engine.replyWith = () => completion("<think>Let me see", "length");
  expect(await findings()).toEqual([expect.stringMatching(/The model thinks.* did not help. Use another model/)]);
});

it("does not approve a language that the model cannot write", async () => {
  engine = await TranslationEngine.start();
  engine.replyWith = ({ to }) => (to === "AR" ? completion("They meet in three months.") : undefined);
  expect(await findings()).toEqual([APPROVAL, APPROVAL, expect.stringMatching(/^warning .* into AR has failed/)]);
});
