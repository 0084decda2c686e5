import { expect, it } from "@jest/globals";
import { languageOf, readWords } from "../../clients/web/src/pages/secretariat/consultation/prepared-values.js";

const untranslated = (text: string) => ({ originalTitle: text, ar: text, en: text, fr: text, es: text });

it("keeps saved words in a working language, although names look like those of another", () => {
  const names = "Africa\nAmericas\nAsia\nEurope";
  expect(languageOf([names], ["EN"], "EN")).toBe("EN");
  const written = languageOf(["Expectations", "Where should we meet?"], ["AR", "EN", "ES", "FR"], "FR");
  expect(readWords(untranslated(names), written)).toEqual({ EN: names });
});
