import { cleanText } from "../../../platform/kernel/text.js";

/**
 * Returns a text as PDF and DOCX show it. Older texts were stored without being cleaned, for example with the bullets of Word.
 * Characters that mean nothing without a particular font appear as their codes.
 * Among them are U+FFFE and U+FFFF, for which Word would reject the whole file.
 */
export function printable(text: string): string {
  return text
    .replace(/[^\u2066-\u2069]+/g, cleanText) // it would remove the isolates that the file itself has added
    .replace(/[\f\u2028\u2029]/g, "\n")
    .replace(/(?![\t\n])[\p{Cc}\p{Co}\p{Noncharacter_Code_Point}]/gu, codesOf);
}

/** Returns characters in the form [U+738B]. */
export function codesOf(characters: string): string {
  const codes = [...characters].map((one) => one.codePointAt(0)!.toString(16).toUpperCase().padStart(4, "0"));
  return codes.map((code) => `[U+${code}]`).join("");
}
