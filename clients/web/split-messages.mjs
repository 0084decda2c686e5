import { readFileSync } from "node:fs";
import { compileMessageOrThrow } from "@lingui/message-utils/compileMessage";
import { LANGUAGES } from "./page.mjs";

/**
 * Writes a catalogue for each script and language, SCRIPT.messages.LANGUAGE.json, with the messages that the script names and its
 * imports do not. The reasons of refusals are many and rarely needed, so they have a catalogue of their own. Messages are
 * compiled here, so that the web app needs no parser.
 * @returns {import("vite").Plugin}
 */
export function splitMessages() {
  const compiled = Object.fromEntries(LANGUAGES.map((language) => [language, compile(language)]));
  const [keys, refusals] = ["en", "refusals/en"].map((file) => Object.keys(read(file)));
  // Browsers keep a catalogue for ever, so whatever decides its content must change the name of its script.
  const version = JSON.stringify([compiled, refusals, readFileSync(new URL(import.meta.url), "utf8")]);
  const catalogues = new Set();
  /** What an `import()` fetches. Vite's own list is empty for a script without imports. */
  const resolveDependencies = (file, all, { hostType }) => {
    if (hostType === "html") return all;
    const scripts = [...new Set([file, ...all])];
    return [...scripts, ...scripts.map((script) => `${script}.messages`).filter((name) => catalogues.has(name))];
  };
  return {
    name: "rotunda-messages",
    config: () => ({ build: { modulePreload: { resolveDependencies } } }),
    augmentChunkHash: () => version,
    generateBundle(_, bundle) {
      const emit = (name, wanted) => {
        catalogues.add(name);
        for (const language of LANGUAGES) {
          const source = JSON.stringify(Object.fromEntries(wanted.map((key) => [key, compiled[language][key]])));
          this.emitFile({ type: "asset", fileName: `${name}.${language}.json`, source });
        }
      };
      const scripts = Object.values(bundle).filter(({ type }) => type === "chunk");
      const named = new Map(scripts.map(({ fileName, code }) => [fileName, keysNamedIn(code, keys)]));
      for (const { name, fileName, imports } of scripts) {
        const imported = new Set(imports.flatMap((file) => named.get(file)));
        const own = named.get(fileName).filter((key) => !imported.has(key));
        if (own.length > 0) emit(`${fileName}.messages`, own);
        if (name === "shell") emit(`${fileName}.messages.refusals`, refusals);
      }
    },
    configureServer({ middlewares }) {
      middlewares.use(({ url }, response, next) => {
        const language = LANGUAGES.find((code) => url.endsWith(`.${code}.json`));
        return language ? response.end(JSON.stringify(compile(language))) : next();
      });
    },
  };
}

/**
 * Code names a key in one of three ways: whole, as in t("steps.over"); by its beginning, as in t(`steps.${step}`); or by what
 * stands before the value of an enum, as in enumLabel("textState", state).
 * @param {string} code
 * @param {readonly string[]} keys
 * @returns {string[]}
 */
export function keysNamedIn(code, keys) {
  const strings = new Set(code.match(/(?<=["'`])[\w.-]+(?=["'`])/g));
  const beginnings = [...new Set(code.match(/(?<=`)\w+\.[\w.-]*(?=\$\{)/g))];
  return keys.filter(
    (key) =>
      strings.has(key) ||
      strings.has(key.replace(/\.[A-Z]\w*$/, "")) ||
      beginnings.some((beginning) => key.startsWith(beginning)),
  );
}

/** @type {(file: string) => Record<string, string>} */
const read = (file) => JSON.parse(readFileSync(new URL(`messages/${file}.json`, import.meta.url), "utf8"));

/** @type {(language: string) => Record<string, unknown>} */
function compile(language) {
  const messages = Object.entries({ ...read(language), ...read(`refusals/${language}`) });
  return Object.fromEntries(messages.map(([key, text]) => [key, compileMessageOrThrow(text)]));
}
