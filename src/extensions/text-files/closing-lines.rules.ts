import { openingsOf } from "../../domain/recommendation/reading/openings.rules.js";
import { endingOf, fold } from "../../domain/recommendation/reading/phrases.rules.js";
import type { FileParagraph } from "./file-content.js";
import { withLabel } from "./visible-text.rules.js";

/** For text as `fold()` returns it. "#" is a digit. Each space is optional, because one without width has been removed. */
const pattern = (source: string): RegExp =>
  new RegExp(fold(source).replaceAll(" ", " ?").replaceAll("#", "\\p{Nd}"), "u");

const ENDING = " [.]?(?:st|nd|rd|th|e|er|e?r[eao]|i?eme|nde?|[dtvmn]?[ao]|°)";
const ORDINAL = `#{1,4}${ENDING} (?:[(][a-z]{1,12}[)] )?`;
const IN_WORDS = "(?!proxima)[a-z-]{1,24}(?: [a-z]{1,12})?(?:st|nd|rd|th|ieme|iere|[rdtvnm]a) ";
const PLENARY = "(?:plenary (?:meeting|session)|seance pleniere|(?:sesion|reunion) plenaria)";
const IN_ARABIC = "و?ال(?:اولى|حادية|ثانية|ثالثة|رابعة|خامسة|سادسة|سابعة|ثامنة|تاسعة|عاشرة|[ء-ي]{3,4}ون)";
const NUMBERED = `${ORDINAL}(?:${PLENARY}|meeting|seance|sesion)|الجلسة (?:العامة )?(?:رقم )?[(]?#{1,4}[)]?`;
const NAMED = `(?:#{1,4} |${IN_WORDS})${PLENARY}|الجلسة العامة ${IN_ARABIC}(?: عشرة| ${IN_ARABIC})?`;
const RESUMED = "(?: [(](?:resumed|reprise|reanudada|المستانفة)[)])?";
const MONTHS = `jan|ene|fe[bv]|ma[riy]|a[pvb]r|ju[nli]|aug|aou|ago|se[pt]|oct|nov|d[ei]c|كانون|شباط|اذار|نيسان|ايار|حزيران|تموز|اب|ايلول|تشرين|يناير|فبراير|مارس|مايو|يوني|يولي|اغسطس|سبتمبر|اكتوبر|نوفمبر|ديسمبر`;
const MONTH = `(?:${MONTHS})(?:[a-z]{0,7}[.]?|(?: [ء-ي/]){0,22})`;
const DAY = `(?:on |le |el |في )?(?:#{1,2}(?:${ENDING}|[.])? (?:de )?${MONTH},? (?:de )?|${MONTH} #{1,2}(?:${ENDING})?,? |#{1,2}[./-]#{1,2}[./-])#{4}`;
/** As in "– Committee A, first report". */
const REPORT = "(?: [-–—] (?:committee|commission|comision|اللجنة) [^.;:]{1,40})?";
const END = "[.)\\]]{0,2}$";
const DATE = pattern(`^[([]?${DAY}${END}`);
const NUMBERED_MEETING = pattern(`^[([]?(?:${NUMBERED})${RESUMED}${END}`);
const NAMED_MEETING = pattern(`^[([]?(?:${NAMED})${END}`);
const DATED_MEETING = pattern(`^[([]?(?:${NUMBERED}|${NAMED})${RESUMED} [-–—,،(]? ${DAY}${REPORT}${END}`);
/** The word after it tells "Adopted on …" from "Adopted measures …". */
const ADOPTED =
  /^[[(]?(?:adopted|adoptee?|aprobad[oa]|adoptad[oa]|اعتمدت?)(?: ?[^\p{L} ]|$| (?:on|at|by|in|as|with(?:out)?|unanimously|le|a|au|par|sans|lors|el|en|por|sin|في|ب?دون|ب\p{L}+)(?!\p{L})).{0,120}$/u;
const ANNEX = /^(?:annexe?|anexo|appendix|ap?pendice|(?:ال)?(?:مرفق|ملحق))(?!\p{L})/u;
const ORNAMENT = /^(?:[-_—–*ـ]\s?){3,}$/u;
const MAX_LENGTH = 200;
const MAX_LINES = 6;

/** Returns the lines at the end of a text that only say at which meeting and when it was adopted, and all ornaments. */
export function closingLines(all: readonly FileParagraph[]): Set<FileParagraph> {
  const closing = new Set<FileParagraph>();
  const texts = all.map(withLabel);
  const openings = openingsOf(texts);
  const endsText = (end: number): boolean =>
    end === all.length ||
    (ANNEX.test(fold(texts[end]!.slice(0, 20))) && endingOf(texts[end]!.split("\n", 1)[0]!) !== ".") ||
    openings.some(({ title, body }) => title <= end && end <= body);
  let last = "";
  /** Whether a meeting has stayed in the text. Further ones are then headings like it. */
  let hasMeetings = false;
  for (const [index, paragraph] of all.entries()) {
    if (ORNAMENT.test(paragraph.text)) closing.add(paragraph);
    if (closing.has(paragraph)) continue;
    const length = endingOf(last) === "." && !hasMeetings ? closingLength(all.slice(index, index + MAX_LINES)) : 0;
    if (length > 0 && endsText(index + length)) for (const line of all.slice(index, index + length)) closing.add(line);
    else {
      last = paragraph.text;
      hasMeetings ||= isMeeting(kindOf(paragraph));
    }
  }
  return closing;
}

/** Returns how many of the first lines can close a text. "Second plenary meeting" needs a date, and a date needs a meeting. */
export function closingLength(lines: readonly FileParagraph[]): number {
  const all = lines.map(kindOf);
  const kinds = all.includes(null) ? all.slice(0, all.indexOf(null)) : all;
  if (kinds.filter(isMeeting).length > 1) return 0;
  const isDated = kinds.includes("meeting in words") && kinds.includes("date");
  const isClosing = isDated || kinds.includes("meeting") || kinds.includes("adoption");
  return isClosing || kinds.every((kind) => kind === "ornament") ? kinds.length : 0;
}

type Kind = "meeting" | "meeting in words" | "date" | "adoption" | "ornament";

const isMeeting = (kind: Kind | null): boolean => kind === "meeting" || kind === "meeting in words";

function kindOf({ text, number }: FileParagraph): Kind | null {
  if (ORNAMENT.test(text)) return "ornament";
  if (number || text.length > MAX_LENGTH) return null;
  const line = fold(text.normalize("NFKC").replaceAll("\n", " "));
  if (NUMBERED_MEETING.test(line) || DATED_MEETING.test(line)) return "meeting";
  if (NAMED_MEETING.test(line)) return "meeting in words";
  if (DATE.test(line)) return "date";
  return ADOPTED.test(line) ? "adoption" : null;
}
