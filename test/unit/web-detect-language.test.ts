import { describe, expect, it } from "@jest/globals";
import { detectLanguage, suggestLanguage } from "../../common/detect-language.js";
import { messagesOf, PARTS } from "../support/web-catalogues.js";

const LOCALES = ["AR", "EN", "FR", "ES"] as const;

describe("the language of what somebody types", () => {
  it.each([
    ["FR", "Nous soutenons cette proposition"],
    ["FR", "@Kenya d’accord"],
    ["FR", "Cybercriminalité"],
    ["FR", "il faut plus de formation pour les enqueteurs"],
    ["FR", "NOUS SOMMES CONTRE"],
    ["ES", "¿Qué plazo?"],
    ["ES", "Formación"],
    ["ES", "apoyamos la propuesta de kenia"],
    ["EN", "We agree with Côte d’Ivoire and São Tomé"],
    ["EN", "Training for border officers"],
    ["EN", "The word «الفساد» is missing in the title"],
    ["AR", "نؤيد INTERPOL I-24/7 Global Gateway"],
    ["AR", "@Kenya نعم"],
  ])("is %s on every page: %s", (locale, text) => {
    expect(LOCALES.map((page) => detectLanguage(text, page))).toEqual(LOCALES.map(() => locale));
  });

  it.each(["", "24/7 👍", "@Sénégal", "OK", "INTERPOL", "HNCB/15/AFR/R.6"])("is that of the page for %j", (text) => {
    for (const page of ["EN", "FR", "ES"] as const) expect(detectLanguage(text, page)).toBe(page);
  });

  it("is Arabic on an Arabic page only until there are Latin letters", () => {
    expect(["", "2027", "OK"].map((text) => detectLanguage(text, "AR"))).toEqual(["AR", "AR", "EN"]);
  });

  it.each(["ar", "en", "fr", "es"] as const)("is right for 99 in 100 sentences of the app in %s", (language) => {
    const sentences = PARTS.flatMap((part) => Object.values(messagesOf(part, language))).filter(
      (text) => !text.includes("{") && text.split(" ").length >= 6,
    );
    const wrong = sentences.filter((text) =>
      LOCALES.some((page) => detectLanguage(text, page) !== language.toUpperCase()),
    );
    expect(sentences.length).toBeGreaterThan(500);
    expect(wrong.length).toBeLessThan(sentences.length / 100);
  });

  it("stays as the author has stored it through an edit, unless the words change their language", () => {
    const present = "Nous soutenons cette proposition";
    expect(suggestLanguage(`${present} et la suivante`, "ES", present)).toBe("ES");
    expect(suggestLanguage("We support this proposal", "FR", present)).toBe("EN");
  });
});
