import { endingOf, fold } from "../../domain/recommendation/reading/phrases.rules.js";
import type { FileParagraph } from "./file-content.js";

/** For text as `fold()` returns it. "#" is a digit. Each space is optional, because one without width has been removed. */
const pattern = (source: string): RegExp =>
  new RegExp(fold(source).replaceAll(" ", " ?").replaceAll("#", "\\p{Nd}"), "u");

const ENDING = " [.]?(?:st|nd|rd|th|e|er|e?r[eao]|i?eme|nde?|[dtvmn]?[ao]|°)";
const ORDINAL = `#{1,4}${ENDING} (?:[(][a-z]+[)] )?`;
const IN_WORDS = "[a-z-]{1,24}(?: [a-z]{1,12})?(?:st|nd|rd|th|ieme|iere|[rdtvnm]a) ";
const PLENARY = "(?:plenary (?:meeting|session)|seance pleniere|(?:sesion|reunion) plenaria)(?!s)";
const PLENARY_MEETING = pattern(`^[([]?(?:${ORDINAL}${PLENARY}|الجلسة العامة (?:رقم )?[(]?#+)([^;:]{0,90})$`);
const NUMBERED_MEETING = pattern(`^[([]?(?:${ORDINAL}(?:meeting|seance|sesion)(?!e?s)|الجلسة #)[^;:]{0,90}$`);
const NAMED_MEETING = pattern(`^[([]?(?:(?:#{1,4} |${IN_WORDS})${PLENARY}|الجلسة العامة ال)[^;:]{0,90}$`);
const DAY = `(?:#{1,2}(?:${ENDING}|[.])?(?: [a-zء-ي/]){3,30}|[a-z]{3,9} #{1,2}(?:${ENDING})?,|#{1,2}[./-]#{1,2}[./-]) #{4}`;
const DATE = pattern(`^(?:le |el )?${DAY}[.)\\]]{0,2}$`);
const HAS_DATE = pattern(DAY);
const ADOPTED = /^[[(]?(?:adopted|adoptee?|aprobad[oa]|adoptad[oa]|اعتمدت?)(?!\p{L}).{0,120}$/u;
const ORNAMENT = /^(?:[-_—–*ـ]\s?){3,}$/u;
const MAX_LENGTH = 200;

/** Returns the lines that say at which meeting and when a text was adopted, and the ornaments after it. */
export function closingLines(all: readonly FileParagraph[]): Set<FileParagraph> {
  const closing = new Set<FileParagraph>();
  const lines = all.map(({ text }) =>
    text.length > MAX_LENGTH ? "" : fold(text.normalize("NFKC").replaceAll("\n", " ")),
  );
  let last = "";
  for (const [index, paragraph] of all.entries()) {
    const [line, next, isAtEnd] = [lines[index]!, lines[index + 1] ?? "", index >= all.length - 2];
    const isAfterEnd = endingOf(last) === "." && !paragraph.number;
    const isAdoption = ADOPTED.test(line) && (endingOf(line) === null || isAtEnd);
    const isDate = DATE.test(line) && (closing.has(all[index - 1]!) || (isAtEnd && isMeeting(next, line, true)));
    const isClosing = isAdoption || isDate || isMeeting(line, next, isAtEnd);
    if (ORNAMENT.test(paragraph.text) || (isAfterEnd && isClosing)) closing.add(paragraph);
    else last = paragraph.text;
  }
  return closing;
}

/** "2nd meeting" and "Second plenary meeting" can be headings, unless they have a date. `beside`: the line that may be it. */
function isMeeting(line: string, beside: string, isAtEnd: boolean): boolean {
  const [rest, isNumbered] = [PLENARY_MEETING.exec(line)?.[1], NUMBERED_MEETING.test(line)];
  if (rest === undefined && !isNumbered && !NAMED_MEETING.test(line)) return false;
  if (HAS_DATE.test(line) || DATE.test(beside) || rest === ".") return true;
  return endingOf(line) === null && (rest !== undefined || (isNumbered && isAtEnd));
}
