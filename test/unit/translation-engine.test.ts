import { afterEach, describe, expect, it } from "@jest/globals";
import { checkConfig, readConfig } from "../../src/config.js";
import {
  concernsWholeEngine,
  type EngineFailure,
} from "../../src/domain/translation-desk/engine/engine-failure.rules.js";
import { MAX_TEXT_LENGTH, translate } from "../../src/domain/translation-desk/engine/translate.js";
import { Locale } from "../../src/platform/graphql/locale.js";
import { eventually } from "../support/eventually.js";
import { completion, type Program, pseudoTranslation, TranslationEngine } from "../support/translation-engine.js";

const REQUEST = { text: "We need more training at the borders.", from: Locale.EN, to: Locale.FR };
const FRENCH = "Il nous faut plus de formation aux frontières.";

const engines: TranslationEngine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function start(program?: Program): Promise<TranslationEngine> {
  const engine = await TranslationEngine.start(program);
  engine.teach(REQUEST.text, { FR: FRENCH });
  engines.push(engine);
  return engine;
}

const settingsOf = (engine: TranslationEngine, variables = {}) =>
  readConfig({ ...engine.environment, ...variables }).translationEngine!;

describe("the settings of the engine", () => {
  it("are null without TRANSLATION_URL", () => {
    expect(readConfig({ TRANSLATION_MODEL: "a", TRANSLATION_KEY: "b" }).translationEngine).toBeNull();
  });

  it.each([
    ["", "/v1"],
    ["/", "/v1"],
    ["/v1", "/v1"],
    ["/v1/ ", "/v1"],
    ["/v1/chat/completions/", "/v1"],
    ["/engine", "/engine/v1"],
    ["/v1/engine", "/v1/engine"],
    ["/api/chat/completions", "/api"],
  ])("complete the path '%s'", (path, base) => {
    expect(readConfig({ TRANSLATION_URL: `http://localhost:8080${path}` }).translationEngine).toMatchObject({
      endpoint: `http://localhost:8080${base}/chat/completions`,
      destination: "http://localhost:8080",
    });
  });

  it("keep a password out of the addresses", () => {
    expect(readConfig({ TRANSLATION_URL: "https://me:p%40ss@mt.example.org" }).translationEngine).toMatchObject({
      endpoint: "https://mt.example.org/v1/chat/completions",
      destination: "https://mt.example.org",
      authorization: `Basic ${btoa("me:p@ss")}`,
    });
  });

  it.each([
    ["TRANSLATION_URL", "localhost:11434"],
    ["TRANSLATION_URL", "https://mt.example.org/v1#hidden"],
    ["TRANSLATION_URL", "https://me:12?hidden@mt.example.org"],
    ["TRANSLATION_URL", "https://me:hidden%@mt.example.org"],
    ["TRANSLATION_URL", "https://me:12/hidden@mt.example.org"],
    ["TRANSLATION_KEY", "hidden\nword"],
    ["TRANSLATION_KEY", "hidden"],
    ["TRANSLATION_KEY_FILE", "hidden"],
    ["TRANSLATION_CONCURRENCY", "0"],
    ["TRANSLATION_REQUEST", "{user:hidden}"],
    ["TRANSLATION_REQUEST", '["hidden"]'],
    ["TRANSLATION_REQUEST", '"hidden"'],
    ["TRANSLATION_REQUEST", '{"messages":null}'],
    ["TRANSLATION_REQUEST", '{"model":"hidden"}'],
    ["TRANSLATION_REQUEST", '{"stream":true}'],
  ])("refuse %s=%j without quoting it", (variable, value) => {
    const { problems } = checkConfig({ TRANSLATION_URL: "https://me:hidden@mt.example.org", [variable]: value });
    expect(problems.map((problem) => problem.variable)).toEqual([variable]);
    expect(problems[0]!.message).not.toContain("hidden");
  });
});

describe("translate", () => {
  it.each(["llama.cpp", "vLLM", "Ollama"] as const)("sends %s the text and nothing else", async (program) => {
    const engine = await start(program);
    engine.key = "secret";
    expect(await translate(settingsOf(engine), REQUEST)).toEqual({ text: FRENCH });
    expect(engine.requests).toEqual([REQUEST]);
    const messages = [expect.objectContaining({ role: "system" }), { role: "user", content: REQUEST.text }];
    expect(engine.bodies).toEqual([{ model: "test-model", messages, temperature: 0, max_tokens: 549, stream: false }]);
  });

  it("adds, replaces and removes the fields of TRANSLATION_REQUEST, and keeps the query of the address", async () => {
    const engine = await start();
    const TRANSLATION_REQUEST = '{"max_tokens":null,"temperature":1,"chat_template_kwargs":{"a":false}}';
    const TRANSLATION_URL = `${engine.url}/v1/?api-version=1`;
    expect(await translate(settingsOf(engine, { TRANSLATION_REQUEST, TRANSLATION_URL }), REQUEST)).toEqual({
      text: FRENCH,
    });
    expect(engine.paths).toEqual(["/v1/chat/completions?api-version=1"]);
    expect(engine.bodies).toEqual([
      {
        model: "test-model",
        messages: expect.any(Array),
        temperature: 1,
        stream: false,
        chat_template_kwargs: { a: false },
      },
    ]);
  });

  it.each([
    ["Former 300 agents dans les trois mois.", false],
    ["Former 30 agents dans les six mois.", false],
    ["Former 30 agents dans les trois semaines.", false],
    ["Former des agents dans les trois mois.", false],
    ["Former 30 agents dans les trois mois, dès 2028.", false],
    ["Dans les 3 mois, former trente agents.", true],
  ])("compares the figures of %j with those of the original", async (answer, isSame) => {
    const engine = await start();
    const text = "Train 30 officers within three months.";
    engine.teach(text, { FR: answer });
    const expected = isSame ? { text: answer } : { failure: "OTHER_FIGURES" };
    expect(await translate(settingsOf(engine), { ...REQUEST, text })).toEqual(expected);
  });

  it.each([
    [true, completion(`<think>French.</think>${FRENCH}`)],
    [true, completion(`French.</think>${FRENCH}`)],
    [true, completion("<think>French", "length")],
    [true, { status: 200, body: { choices: [], usage: { completion_tokens_details: { reasoning_tokens: 9 } } } }],
    [false, completion(`<think>\n\n</think>${FRENCH}`)],
    [false, completion(FRENCH, "stop", { reasoning: null, reasoning_content: "" })],
  ])("finds thoughts (%s) in an answer (%#)", async (hasThoughts, reply) => {
    const engine = await start();
    engine.replyWith = () => reply;
    expect("hasThoughts" in (await translate(settingsOf(engine), REQUEST))).toBe(hasThoughts);
  });

  it.each([
    ["20", 20_000],
    ["Fri, 01 Jan 2021 00:01:00 GMT", 60_000],
    ["86400", 600_000],
    ["Thu, 31 Dec 2020 00:00:00 GMT", undefined],
    ["soon", undefined],
  ])("reads Retry-After: %s by the clock of the engine", async (value, retryAfterMs) => {
    const engine = await start();
    const headers = { "retry-after": value, date: "Fri, 01 Jan 2021 00:00:00 GMT" };
    engine.replyWith = () => ({ status: 429, body: "", headers });
    expect(await translate(settingsOf(engine), REQUEST)).toEqual({ failure: "BUSY", retryAfterMs });
  });

  it("accepts the pseudo-translations of the test engine between all languages", async () => {
    const settings = settingsOf(await start());
    const texts = {
      EN: "@Kenya: I-24/7 in 60 days",
      FR: FRENCH,
      ES: "Sí, en tres meses",
      AR: "نحتاج إلى مزيدٍ من التدريب",
    };
    for (const from of Object.values(Locale))
      for (const to of Object.values(Locale).filter((other) => other !== from)) {
        const request = { text: texts[from], from, to };
        expect(await translate(settings, request)).toEqual({ text: pseudoTranslation(request) });
      }
  });

  it("sends no text without letters, and none that is too long", async () => {
    const engine = await start();
    expect(await translate(settingsOf(engine), { ...REQUEST, text: "+1 👍" })).toEqual({ text: "+1 👍" });
    const text = "a".repeat(MAX_TEXT_LENGTH + 1);
    expect(await translate(settingsOf(engine), { ...REQUEST, text })).toEqual({ failure: "TOO_LONG" });
    expect(engine.requests).toEqual([]);
  });

  it.each<[Program, Partial<TranslationEngine>, Record<string, string>, string, boolean]>([
    ["llama.cpp", { state: "dead" }, {}, "UNREACHABLE", true],
    ["llama.cpp", { state: "busy" }, {}, "BUSY", true],
    ["Ollama", { state: "busy" }, {}, "BUSY", true],
    ["llama.cpp", { key: "a" }, { TRANSLATION_KEY: "b" }, "KEY_REFUSED", true],
    ["vLLM", { key: "a" }, { TRANSLATION_KEY: "" }, "KEY_REFUSED", true],
    ["vLLM", {}, { TRANSLATION_MODEL: "other" }, "UNKNOWN_MODEL", true],
    ["Ollama", {}, { TRANSLATION_MODEL: "other" }, "UNKNOWN_MODEL", true],
    ["Ollama", {}, { TRANSLATION_MODEL: "" }, "UNKNOWN_MODEL", true],
    ["llama.cpp", { contextLength: 5 }, {}, "TOO_LONG", false],
    ["vLLM", { contextLength: 5 }, {}, "TOO_LONG", false],
    ["Ollama", { state: "babbling" }, {}, "UNUSABLE_ANSWER", false],
  ])("reads %s with %j and %j as %s", async (program, state, variables, failure, isOfEngine) => {
    const engine = Object.assign(await start(program), state);
    expect(await translate(settingsOf(engine, variables), REQUEST)).toEqual({ failure });
    expect(concernsWholeEngine(failure as EngineFailure)).toBe(isOfEngine);
  });

  it.each([
    ["TOO_LONG", { status: 500, body: { error: { message: "Context size has been exceeded." } } }],
    ["UNKNOWN_MODEL", { status: 404, body: { object: "error", message: "The model `a` does not exist." } }],
    ["QUOTA_USED_UP", { status: 429, body: { error: { code: "insufficient_quota" } } }],
    ["QUOTA_USED_UP", { status: 402, body: "" }],
    ["SERVER_ERROR", { status: 500, body: "" }],
    ["REQUEST_REFUSED", { status: 400, body: { error: { message: "System role not supported" } } }],
    ["WRONG_ADDRESS", { status: 200, body: "<h1>Welcome</h1>" }],
    ["UNUSABLE_ANSWER", completion(null)],
    ["UNUSABLE_ANSWER", completion(FRENCH + " ".repeat(300_000))],
  ])("gives %s for another reply (%#)", async (failure, reply) => {
    const engine = await start();
    engine.replyWith = () => reply;
    expect(await translate(settingsOf(engine), REQUEST)).toEqual({ failure });
  });

  it("follows no redirect", async () => {
    const [engine, other] = [await start(), await start()];
    engine.replyWith = () => ({ status: 307, body: "", headers: { location: `${other.url}/v1/chat/completions` } });
    expect(await translate(settingsOf(engine), REQUEST)).toEqual({ failure: "WRONG_ADDRESS" });
    expect(other.requests).toEqual([]);
  });

  it("waits for a held answer until its signal or its time limit", async () => {
    const engine = await start();
    engine.hold();
    const controller = new AbortController();
    const cancelled = translate(settingsOf(engine), REQUEST, controller.signal);
    const patient = translate(settingsOf(engine), REQUEST);
    await eventually(() => engine.requests.length === 2);
    controller.abort();
    expect(await cancelled).toEqual({ failure: "CANCELLED" });
    expect(await translate({ ...settingsOf(engine), timeoutMs: 20 }, REQUEST)).toEqual({ failure: "TIMEOUT" });
    engine.release();
    expect(await patient).toEqual({ text: FRENCH });
  });
});
