import { expect, it } from "@jest/globals";
import { usableTranslation } from "../../src/domain/translation-desk/engine/usable-answer.rules.js";
import { Locale } from "../../src/platform/graphql/locale.js";

const { AR, EN, FR } = Locale;
const ENGLISH = "We need more training at the borders.";
const FRENCH = "Il nous faut plus de formation aux frontières.";

function usable(content: string, text = ENGLISH, to = FR, finishReason = "stop"): string | null {
  return usableTranslation({ text, from: to === EN ? AR : EN, to }, { content, finishReason });
}

it.each([
  `<think>\nThe user wants French.\n</think>\n\n${FRENCH}`,
  `The user wants French.</think>${FRENCH}`,
  `"${FRENCH}"`,
  `« ${FRENCH} »\n`,
  `\`\`\`text\r\n${FRENCH}\r\n\`\`\``,
  `Here is the French translation:\n\n“${FRENCH}”`,
])("finds the translation in %j", (content) => {
  expect(usable(content)).toBe(FRENCH);
});

it.each([
  ["INTERPOL", "INTERPOL", AR],
  ["I-24/7", "I-24/7", AR],
  ["Costa Rica, Burkina Faso, Sri Lanka", "Costa Rica, Burkina Faso, Sri Lanka", FR],
  ["Action urgent", "Action urgent", FR],
  ["https://example.org/a/long/path", "https://example.org/a/long/path", AR],
  ["Use INTERPOL I-24/7 and AFRIPOL", "استخدام INTERPOL I-24/7 وAFRIPOL", AR],
  ["UNODC", "مكتب الأمم المتحدة المعني بالمخدرات والجريمة", AR],
  ['"Shall" is too strong', "« Doit » est trop fort", FR],
  ['"More training"', "« Plus de formation »", FR],
  ["No, no, no, no!", "Non, non, non, non !", FR],
  ["Add <b>this</b>\nand that", "Ajouter <b>ceci</b>\net cela", FR],
  ["We prefer the words of the French text. Il faut agir.", "Nous préférons le texte français. Il faut agir.", FR],
])("accepts %j as %j", (text, content, to) => {
  expect(usable(content, text, to)).toBe(content);
});

it.each([
  ["nothing", " \n"],
  ["only signs", "..."],
  ["only thoughts", "<think>French, then.</think>"],
  ["thoughts without an end", "<think>French, then."],
  ["a token of the template", `${FRENCH}<|im_end|>`],
  ["an essay", `${FRENCH} ${Array.from({ length: 30 }, (_, index) => `mot${index}`).join(" ")}`],
  ["a loop of words", "Il nous faut plus de plus de plus de plus de formation."],
  ["a loop of letters", "Il nous faut plusssssssssssss"],
  ["NUL", `${FRENCH}\0`],
  ["an escape sequence", `\u001b[1m${FRENCH}`],
  ["half a character", `${FRENCH}\ud83d`],
  ["Arabic", "نحتاج إلى مزيد من التدريب"],
  ["a Chinese word", "Il nous faut plus de 培训 aux frontières."],
  ["English", "This is a request that needs more context for the translator."],
  ["Spanish", "Lo siento, pero no puedo traducir esto."],
  ["the original", ENGLISH],
  ["the original with other signs", "we need more training at the borders!"],
  ["the original beside the translation", `${ENGLISH}\n${FRENCH}`],
])("rejects %s", (_name, content) => {
  expect(usable(content)).toBeNull();
});

it("rejects a refusal also where English is wanted", () => {
  expect(usable("I'm sorry, but I cannot help with that request.", FRENCH, EN)).toBeNull();
  expect(usable("I am sorry that we have no laboratory.", FRENCH, EN)).not.toBeNull();
});

it("rejects an answer that was cut off, or that leaves most of the text out", () => {
  expect(usable(FRENCH, ENGLISH, FR, "length")).toBeNull();
  expect(usable("Oui.", `${ENGLISH} Our officers cannot read the new travel documents.`)).toBeNull();
});

it("rejects the script of the original, and an unchanged sentence in capitals", () => {
  expect(usable(FRENCH, ENGLISH, AR)).toBeNull();
  expect(usable("الفساد", "الفساد", EN)).toBeNull();
  expect(usable("WE NEED MORE TRAINING", "WE NEED MORE TRAINING")).toBeNull();
});
