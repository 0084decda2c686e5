import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "@jest/globals";
import { setupI18n } from "@lingui/core";
import { type CompiledMessage, compileMessageOrThrow } from "@lingui/message-utils/compileMessage";
import { type GraphQLEnumType, isEnumType, isInputObjectType } from "graphql";
import { packageRoot } from "../../src/platform/package-root.js";
import { itForAll } from "../support/for-all.js";
import { compiled, messagesOf, PARTS, sourceOf } from "../support/web-catalogues.js";
import { builtSchema } from "../support/built-schema.js";
import { keysNamedIn } from "../../clients/web/split-messages.mjs";

/** Locale tags by language, as in clients/web/src/messages/messages.ts. */
const TAGS = { ar: "ar-u-nu-latn", en: "en-GB", fr: "fr", es: "es" } as const;
type Language = keyof typeof TAGS;
const TRANSLATIONS = ["ar", "fr", "es"] as const;
/** Texts that are correctly the same in English and another language. */
const SHARED = new Set([
  "Rotunda",
  "Demo",
  "Webhooks",
  "Conclusions",
  "Documents",
  "Conclusion",
  "Idea",
  "Ideas",
  "Consensus",
  "Votes",
  "Vote",
  "Badges",
  "Invitation",
  "Invitations",
  "No",
  "Question",
  "Programme",
  "Rapporteur",
  "Consultation",
]);
/** Prefixes of message keys, with the API enums that they translate. */
const KINDS = {
  tableState: "RoundTableState",
  lineWarning: "EnrolmentWarning",
  itemState: "AgendaItemState",
  textState: "RecommendationState",
  ballotState: "BallotState",
  mode: "BallotMode",
  majority: "Majority",
  choice: "VoteChoice",
  outcome: "Outcome",
  motion: "MotionKind",
  outlook: "Outlook",
  language: "Locale",
  conformity: "Conformity",
  "lobby.as": "Standing",
};
const ARABIC = /[\u0600-\u06ff]/;

interface Plural {
  readonly argument: string;
  readonly kind: string;
  /** The branches: plural categories of CLDR, and exact numbers as Lingui stores them (`0` for `=0`). */
  readonly branches: Readonly<Record<string, CompiledMessage>>;
}

/** Returns the arguments of a message with their formats, and its plurals. */
function shapeOf(message: CompiledMessage): { readonly takes: Set<string>; readonly plurals: Plural[] } {
  const takes = new Set<string>();
  const plurals: Plural[] = [];
  const walk = (part: CompiledMessage): void => {
    if (typeof part === "string") return;
    for (const token of part) {
      if (typeof token === "string") continue;
      const [argument, kind, branches] = token as [string, string?, Record<string, CompiledMessage>?];
      if (kind === undefined && argument === "#") continue;
      takes.add(`${argument} ${kind ?? ""}`.trim());
      if (kind === undefined || typeof branches !== "object") continue;
      plurals.push({ argument, kind, branches });
      Object.entries(branches).forEach(([name, branch]) => name !== "offset" && walk(branch));
    }
  };
  walk(message);
  return { takes, plurals };
}

const all = PARTS.flatMap((part) => TRANSLATIONS.map((language) => ({ part, language })));
const keysWhere = (part: string, language: string, isWrong: (icu: string, key: string) => boolean): string[] =>
  Object.entries(messagesOf(part, language)).flatMap(([key, icu]) => (isWrong(icu, key) ? key : []));
const everything = PARTS.flatMap((part) => (["en", ...TRANSLATIONS] as const).map((language) => ({ part, language })));
const nameOf = ({ part, language }) => `${part} in ${language}`;

describe("the messages of the web app", () => {
  it("are named in a way that the build finds", () => {
    const keys = Object.keys(messagesOf("pages", "en"));
    const named = new Set(keysNamedIn(webAppCode(), keys));
    expect(keys.filter((key) => !named.has(key))).toEqual([]);
  });

  it("go to a script that names them whole, by their beginning, or by their enum", () => {
    const named = ["steps.over", "tab.now", "tab.now.words", "text.OPEN"];
    const code = 't(`steps.over`), t(`tab.${name}`), enumLabel("text", state), `s${id}`';
    expect(keysNamedIn(code, [...named, "steps.overdue", "table.now", "text.title"])).toEqual(named);
  });

  it("about the reasons of refusals are not named whole, because they load only after a refusal", () => {
    const code = webAppCode();
    const named = Object.keys(messagesOf("refusals", "en")).filter((key) => code.includes(`"${key}"`));
    expect(named.filter((key) => !key.startsWith("input."))).toEqual([]);
  });

  it("have keys that are unique across all parts, because all parts are loaded into one catalogue", () => {
    const keys = PARTS.flatMap((part) => Object.keys(messagesOf(part, "en")));
    expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([]);
  });

  it("are all used by the web app", () => {
    const code = webAppCode();
    const quoted = new Set([...code.matchAll(/"([\w.]+)"/g)].map(([, text]) => text!));
    const enums = Object.values(builtSchema.getTypeMap()).filter((type) => isEnumType(type));
    const codes = readFileSync(join(packageRoot(), "docs/reference/errors.md"), "utf8").match(/\b[A-Z_]{5,}\b/g)!;
    const values = new Set([...quoted, ...codes, ...enums.flatMap((type) => type.getValues().map(({ name }) => name))]);
    // Some keys are built from a value, such as `steps.${step}` and enumLabel("textState", state).
    const templates = [...code.matchAll(/`([\w.]+)\$\{[^}]+\}([\w.]*)`/g)].map(([, start, end]) => [start!, end!]);
    const built = [...templates, ...[...quoted].map((kind) => [`${kind}.`, ""])];
    const isBuilt = (key: string): boolean =>
      built.some(
        ([start, end]) =>
          key.startsWith(start) && key.endsWith(end) && values.has(key.slice(start.length, key.length - end.length)),
      );
    // A refusal names the field of an input.
    const fields = Object.values(builtSchema.getTypeMap())
      .filter(isInputObjectType)
      .flatMap((type) => Object.keys(type.getFields()).map((name) => `field.${name}`));
    const keys = PARTS.flatMap((part) => Object.keys(messagesOf(part, "en")));
    expect(keys.filter((key) => !quoted.has(key) && !isBuilt(key) && !fields.includes(key))).toEqual([]);
  });

  itForAll("have each key once", everything, nameOf, ({ part, language }) => {
    const keys = [...sourceOf(part, language).matchAll(/^\s*"([^"]+)":/gm)].map(([, key]) => key!);
    expect(keys.length).toBe(Object.keys(messagesOf(part, language)).length);
  });

  itForAll("have the same keys and arguments as in English", all, nameOf, ({ part, language }) => {
    const [english, messages] = [messagesOf(part, "en"), messagesOf(part, language)];
    expect(Object.keys(messages).sort()).toEqual(Object.keys(english).sort());
    const takes = (icu: string): string[] => [...shapeOf(compileMessageOrThrow(icu)).takes].sort();
    const differ = Object.keys(english).filter((key) => takes(messages[key]!).join() !== takes(english[key]!).join());
    expect(differ).toEqual([]);
  });

  itForAll("compile and have all plural forms of their language", everything, nameOf, ({ part, language }) => {
    const wanted = new Intl.PluralRules(language).resolvedOptions().pluralCategories;
    for (const [key, icu] of Object.entries(messagesOf(part, language))) {
      for (const { kind, branches } of shapeOf(compileMessageOrThrow(icu)).plurals) {
        if (kind !== "plural") continue;
        const named = Object.keys(branches).filter((name) => !/^\d+$|^offset$/.test(name));
        expect([key, named.sort()]).toEqual([key, [...wanted].sort()]);
      }
    }
  });

  itForAll("are translated", all, nameOf, ({ part, language }) => {
    const english = messagesOf(part, "en");
    const isUntranslated = (icu: string, key: string): boolean => {
      if (english[key]!.replaceAll(/\{[^{}]*\}|[^\p{L}]/gu, "") === "" || SHARED.has(icu)) return false;
      return icu === english[key] || (language === "ar" && !ARABIC.test(icu));
    };
    expect(keysWhere(part, language, isUntranslated)).toEqual([]);
  });

  itForAll("follow the typographic rules", everything, nameOf, ({ part, language }) => {
    expect(keysWhere(part, language, (icu) => /^\s|\s$| {2}|[\u0660-\u0669]/.test(icu))).toEqual([]);
    // In ICU messages, a straight apostrophe can start quoted text. A typographic one cannot.
    if (language === "fr") expect(keysWhere(part, language, (icu) => /'|\p{L} [:;!?]/u.test(icu))).toEqual([]);
  });
});

/** Returns the sources of the web app, without the generated types. */
function webAppCode(): string {
  const directory = join(packageRoot(), "clients/web");
  const files = readdirSync(join(directory, "src"), { recursive: true, encoding: "utf8" })
    .filter((name) => /\.tsx?$/.test(name) && !name.includes("generated"))
    .map((name) => join("src", name));
  return [...files, "page.mjs"].map((name) => readFileSync(join(directory, name), "utf8")).join("\n");
}

describe("messages for values of the API", () => {
  const english = messagesOf("pages", "en");

  it.each(Object.entries(KINDS))("exist for each %s (%s)", (kind, type) => {
    const values = builtSchema.getType(type);
    expect(isEnumType(values)).toBe(true);
    const missing = (values as GraphQLEnumType).getValues().filter(({ name }) => !(`${kind}.${name}` in english));
    expect(missing.map(({ name }) => name)).toEqual([]);
  });

  it("exist for each domain error in docs/reference/errors.md", () => {
    const catalogue = readFileSync(join(packageRoot(), "docs/reference/errors.md"), "utf8");
    const refusals = catalogue.slice(catalogue.indexOf("## Domain errors"), catalogue.indexOf("## Close codes"));
    const codes = [...refusals.matchAll(/^\| `([A-Z_]+)` \|/gm)].map(([, code]) => code!);
    expect(codes.length).toBeGreaterThan(25);
    expect(codes.filter((code) => !(`refusal.${code}` in english))).toEqual([]);
  });

  it("exist for each reason of a refusal", () => {
    const known = { ...english, ...messagesOf("refusals", "en") };
    const reasons = (builtSchema.getType("ErrorReason") as GraphQLEnumType).getValues().map(({ name }) => name);
    expect(reasons.filter((reason) => !(`refusal.${reason}` in known))).toEqual([]);
    const refusals = Object.keys(messagesOf("refusals", "en")).flatMap((key) => /^refusal\.(.*)/.exec(key)?.[1] ?? []);
    expect(refusals.filter((reason) => !reasons.includes(reason))).toEqual([]);
  });

  it("do not exist for values that the API no longer has", () => {
    const known = new Set(
      readFileSync(join(packageRoot(), "docs/reference/errors.md"), "utf8").match(/\b[A-Z_]{5,}\b/g),
    );
    const ours = ["TOO_LARGE", "UNANSWERED", "UNKNOWN", "VALUE_INVALID"]; // the last is a reason that forms name
    const codes = Object.keys(english).flatMap((key) => /^refusal\.([A-Z_]+)$/.exec(key)?.[1] ?? []);
    expect(codes.filter((code) => !known.has(code) && !ours.includes(code))).toEqual([]);
    for (const [kind, type] of Object.entries(KINDS)) {
      const values = new Set((builtSchema.getType(type) as GraphQLEnumType).getValues().map(({ name }) => name));
      const named = Object.keys(english).flatMap((key) => new RegExp(`^${kind}\\.([A-Z_]+)$`).exec(key)?.[1] ?? []);
      expect([kind, named.filter((name) => !values.has(name))]).toEqual([kind, []]);
    }
  });
});

describe("numbers in messages", () => {
  const catalogues = {};
  const messageIn = (language: Language): ((key: string, values: Record<string, unknown>) => string) => {
    const i18n = setupI18n();
    i18n.load(language, (catalogues[language] ??= compiled(messagesOf("pages", language))));
    i18n.activate(language, TAGS[language]);
    return (key, values) => i18n._(key, values);
  };
  const missing = (language: Language): string[] =>
    [0, 1, 2, 3, 11, 100, 102, 1_000_000].map((count) => messageIn(language)("tally.missing", { missing: count }));
  const objections = (language: Language): string[] =>
    [0, 1, 2, 3, 11, 100, 102, 1_000_000].map((count) =>
      messageIn(language)("decision.consensus", { outcome: "–", objections: count }).replaceAll(/[\u00a0\u202f]/g, " "),
    );

  it("use the six plural forms of Arabic, with the digits 0-9", () => {
    expect(missing("ar")).toEqual([
      "صوّت الجميع",
      "لم يصوّت وفد واحد",
      "لم يصوّت وفدان",
      "لم تصوّت 3 وفود",
      "لم يصوّت 11 وفداً",
      "لم يصوّت 100 وفد",
      "لم يصوّت 102 وفد",
      "لم يصوّت 1,000,000 وفد",
    ]);
  });

  it("use the plural forms of French, also for a million", () => {
    expect(objections("fr")).toEqual([
      "– : aucune objection.",
      "– : 1 délégation s’y est opposée.",
      "– : 2 délégations s’y sont opposées.",
      "– : 3 délégations s’y sont opposées.",
      "– : 11 délégations s’y sont opposées.",
      "– : 100 délégations s’y sont opposées.",
      "– : 102 délégations s’y sont opposées.",
      "– : 1 000 000 de délégations s’y sont opposées.",
    ]);
    expect(messageIn("fr")("refusal.TOO_MANY_ATTEMPTS", { retryAfterSeconds: 0 })).toContain("0 seconde.");
  });

  it("use the plural forms of Spanish, also for a million", () => {
    expect(objections("es")).toEqual([
      "–: ninguna objeción.",
      "–: 1 delegación se opuso.",
      "–: 2 delegaciones se opusieron.",
      "–: 3 delegaciones se opusieron.",
      "–: 11 delegaciones se opusieron.",
      "–: 100 delegaciones se opusieron.",
      "–: 102 delegaciones se opusieron.",
      "–: 1.000.000 de delegaciones se opusieron.",
    ]);
  });

  it.each(["ar", "en", "fr", "es"] as const)("are written with the digits 0-9 in %s", (language) => {
    const say = messageIn(language);
    const isWrong = (icu: string, key: string): boolean => {
      const takes = [...shapeOf(compileMessageOrThrow(icu)).takes].map((take) => take.split(" ")[0]!);
      return /[^\P{Nd}0-9]|[{}#]|undefined|NaN/u.test(
        say(key, Object.fromEntries(takes.map((name) => [name, 1_234_567]))),
      );
    };
    expect(keysWhere("pages", language, isWrong)).toEqual([]);
  });
});
