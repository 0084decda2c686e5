const ARABIC = /\p{Script=Arabic}/u;
/** An isolated value: U+2066 starts one that runs from left to right, U+2067 one from right to left, and U+2069 ends it. */
const ISOLATED = /[\u2066\u2067][^\u2069]*\u2069/g;

/**
 * Returns the direction of a paragraph in a document of this language. It is that of the document, unless the paragraph is not
 * translated. Arabic sentences can start with a Latin name, so the first letter alone does not decide.
 */
export function isRightToLeft(text: string, language: string): boolean {
  const own = text.replace(ISOLATED, "");
  const [firstLetter] = /\p{L}/u.exec(own) ?? [];
  if (!firstLetter) return language === "ar";
  return ARABIC.test(language === "ar" ? own : firstLetter);
}

/** Marks a value that runs against the direction of its sentence, so that it does not change the order of the words around it. */
export function isolate(value: string, language: string): string {
  const isReversed = isRightToLeft(value, language);
  if (isReversed === (language === "ar")) return value;
  return `${isReversed ? "\u2067" : "\u2066"}${withoutIsolates(value)}\u2069`;
}

/** An isolate ends with its line, so each line of a cell needs its own. */
export const isolateLines = (text: string, language: string): string =>
  text
    .split("\n")
    .map((line) => isolate(line, language))
    .join("\n");

export const withoutIsolates = (text: string): string => text.replace(/[\u2066-\u2069]/g, "");

/**
 * Splits a line into runs of one direction, which Word needs. Some versions of Word show isolates as boxes, so they become the
 * older marks U+200E and U+200F.
 */
export function directionRuns(line: string, rightToLeft: boolean): { text: string; rightToLeft: boolean }[] {
  const [own, other] = rightToLeft ? ["\u200f", "\u200e"] : ["\u200e", "\u200f"];
  const marked = withoutIsolates(line.replace(ISOLATED, (value) => `${own}${other}${value}${other}${own}`));
  return marked
    .split(rightToLeft ? LEFT_TO_RIGHT_RUN : RIGHT_TO_LEFT_RUN)
    .map((text, index) => ({ text, rightToLeft: rightToLeft === (index % 2 === 0) }))
    .filter(({ text }) => text !== "");
}

const LEFT_TO_RIGHT_RUN = /([\u200e\p{sc=Latin}](?:[^\u200f\p{sc=Arabic}]*[\u200e\p{sc=Latin}\d])?)/u;
const RIGHT_TO_LEFT_RUN = /([\u200f\p{sc=Arabic}](?:[^\u200e\p{sc=Latin}]*[\u200f\p{scx=Arabic}])?)/u;
