import { expect, it } from "@jest/globals";
import { setLanguage } from "../../clients/web/src/messages/messages.js";
import {
  languageOf,
  problemsOf,
  readWords,
} from "../../clients/web/src/pages/secretariat/consultation/prepared-values.js";

const untranslated = (text: string) => ({ originalTitle: text, ar: text, en: text, fr: text, es: text });

it("keeps saved words in a working language, although names look like those of another", () => {
  const names = "Africa\nAmericas\nAsia\nEurope";
  expect(languageOf([names], ["EN"], "EN")).toBe("EN");
  const written = languageOf(["Expectations", "Where should we meet?"], ["AR", "EN", "ES", "FR"], "FR");
  expect(readWords(untranslated(names), written)).toEqual({ EN: names });
});

it("refuses an option that stands twice, because its answers would be split", async () => {
  Object.defineProperty(globalThis, "document", { value: { documentElement: {} }, configurable: true });
  await setLanguage("en");
  const question = { kind: "CHOICE" as const, texts: { EN: "Which?" }, options: { EN: "Finance\nFloods\n finance" } };
  const values = { titles: { EN: "Needs" }, date: "2030-01-01", time: "18:00", questions: [question] };
  expect(problemsOf(values, "UTC", "EN", 0)).toEqual({
    "0.options.EN": "“finance” stands twice. Write each option once.",
  });
});
