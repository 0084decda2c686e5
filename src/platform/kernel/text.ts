// Allowed control characters: tab, line feed, carriage return.
// eslint-disable-next-line no-control-regex
const CONTROL = /[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/;
// Characters that display a text in another order than it is stored (CVE-2021-42574). Marks for Arabic are allowed.
const BIDI_OVERRIDE = /[\u202a-\u202e\u2066-\u2069]/;
// Normalising sorts the marks on a letter in quadratic time: a megabyte of them takes minutes. The two sound marks of
// half-width katakana become marks in the forms NFKC and NFKD.
const TOO_MANY_MARKS = /(?<![\p{M}\uff9e\uff9f])[\p{M}\uff9e\uff9f]{101}/u;

/**
 * Returns why a text is not allowed, as a sentence for the sender; null if it is allowed. `maximum` counts code points.
 */
export function textProblem(value: string, maximum: number): string | null {
  if (!value.isWellFormed()) return "The text contains half of a surrogate pair. Send well-formed Unicode.";
  if (value.trim() === "") return "The text is empty.";
  if (CONTROL.test(value)) return "The text contains a control character.";
  if (BIDI_OVERRIDE.test(value))
    return "The text contains a bidirectional override, which can display it in a misleading order.";
  if (TOO_MANY_MARKS.test(value)) return "The text has more than 100 accents or other combining marks in a row.";
  if (value.length > maximum && [...value].length > maximum) return `The text is longer than ${maximum} characters.`;
  return null;
}

/**
 * Returns the text as it is stored and hashed: Unicode NFC, LF line ends, no white space at the start and end. A text with too
 * many marks is not brought into NFC, and `textProblem()` refuses it.
 */
export function normalizeText(value: string): string {
  return (TOO_MANY_MARKS.test(value) ? value : value.normalize("NFC")).replace(/\r\n?/g, "\n").trim();
}
