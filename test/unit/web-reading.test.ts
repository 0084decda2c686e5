import { describe, expect, it } from "@jest/globals";
import { isForeign, readingOf, withTranslations } from "../../clients/web/src/features/translation/reading.js";

const idea = { id: "a", locale: "FR", texts: ["Bonjour"] } as const;
const english = (more: object = {}): any => ({
  subjectId: "a",
  part: "",
  locale: "EN",
  text: "Hello",
  originalLocale: "FR",
  original: "Bonjour",
  isByMachine: false,
  ...more,
});
const read = (written: any, translations: any[], into: any = "EN") => {
  const { state, parts } = readingOf(written, translations, into);
  return [state, ...parts.map(({ locale, text }) => `${locale} ${text}`)];
};

describe("what a reader gets", () => {
  it.each([
    ["a person's translation", [english()], ["translated", "EN Hello"]],
    ["a machine's", [english({ isByMachine: true })], ["machine", "EN Hello"]],
    ["the original while only another language has one", [english({ locale: "ES" })], ["waiting", "FR Bonjour"]],
    ["an outdated one, as the server has said", [english({ original: null })], ["outdated", "EN Hello"]],
    ["an outdated one after an addition", [english({ original: "Bon" })], ["outdated", "EN Hello"]],
    ["the original after an edit that removed words", [english({ original: "Bonsoir" })], ["waiting", "FR Bonjour"]],
    ["a person's after the language was corrected", [english({ originalLocale: "ES" })], ["translated", "EN Hello"]],
    ["a machine's after that", [english({ originalLocale: "ES", isByMachine: true })], ["outdated", "EN Hello"]],
  ])("%s", (_, translations, expected) => expect(read(idea, translations)).toEqual(expected));

  it("is the original once the author has said that it is in the reader's language", () => {
    expect(read({ ...idea, locale: "EN" }, [english()])).toEqual([null, "EN Bonjour"]);
  });

  it("has no label for words of an unknown language, until they are translated", () => {
    expect(read({ ...idea, locale: null }, [])).toEqual([null, "null Bonjour"]);
    expect(readingOf({ ...idea, locale: null }, [english()], "EN")).toMatchObject({ state: "translated", from: "FR" });
    expect(["Hello", "مرحبا"].map((text) => isForeign({ id: "a", locale: null, texts: [text] }, "EN"))).toEqual([
      false,
      true,
    ]);
  });

  it("is a typed title before the translations have loaded, and then their judgement of it", () => {
    const topic = { ...idea, typed: { FR: "Bonjour", EN: "Hello" } };
    expect(read(topic, [])).toEqual(["translated", "EN Hello"]);
    expect(read(topic, [english({ original: null })])).toEqual(["outdated", "EN Hello"]);
    expect(read(topic, [], "FR")).toEqual([null, "FR Bonjour"]);
  });

  it("never hides a machine's part of a poll behind another label", () => {
    const poll = { ...idea, texts: ["Bonjour", "Oui", "Non"] };
    const no = english({ part: "2", original: "Non", text: "No" });
    expect(read(poll, [no])).toEqual(["waiting", "FR Bonjour", "FR Oui", "EN No"]);
    expect(read(poll, [no, english({ isByMachine: true })])).toEqual(["machine", "EN Hello", "FR Oui", "EN No"]);
  });
});

it("replaces a translation by a newer one of the same part and language only", () => {
  const [other, option, spanish] = [english({ subjectId: "b" }), english({ part: "1" }), english({ locale: "ES" })];
  const before = withTranslations(new Map(), [english(), other, option, spanish]);
  const newer = english({ text: "Good day" });
  const after = withTranslations(before, [newer]);
  expect(after.get("a")).toEqual([option, spanish, newer]);
  expect(after.get("b")).toBe(before.get("b"));
});
