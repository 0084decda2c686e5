import { hasBullet } from "../../domain/recommendation/reading/lines.rules.js";
import { isDesignation } from "../../domain/recommendation/reading/openings.rules.js";
import {
  announcesReasons,
  breaksOff,
  endingOf,
  isTitle,
  opensParagraph,
  startsInLowerCase,
} from "../../domain/recommendation/reading/phrases.rules.js";
import { startNumberOf } from "../../domain/recommendation/reading/start-number.rules.js";
import type { FileParagraph } from "./file-content.js";

const MAX_TITLE_BLOCK = 40;
const SUBJECT =
  /^(?:subject|title|topic|theme|question of|objet|titre|sujet|thème|asunto|objeto|título|tema|الموضوع|العنوان|المسألة)(?:\s?:|\t)\s*/imu;
/** The number of a resolution before its title: "79/10." */
const SYMBOL = /^[A-Z-]{0,4}\p{Nd}{1,4}\/\p{Nd}{1,4}\s?[.\-–]\s+/u;
/** "The General Assembly", which has no comma if its decision follows at once. */
export const NAME_OF_BODY = /^(?:(?:the|les?|la|el|l[ao]s|إن) |l[’'])[^.:]{3,80}$/iu;
const PART_NAME = /^(?:preamble|préambule|preámbulo|(?:ال)?ديباجة|introduction|introducción|مقدمة)$/iu;
/** A word or two with a value, as in "Sponsors: Kenya". */
const FIELD = /^\p{L}[\p{L}()/’'-]*(?: [\p{L}()/’'.-]+){0,2}\s?:(?:\s|$)/u;
/** The fields that are no title, also in bold type. */
const OTHER_FIELD =
  /^(?:(?:co-?|main )?(?:sponsor|submitt|author|auteur|autor|patrocina|signat)|coauteur|committee|comit[eé]|co?mm?isi?si?[oó]n|forum|date|fecha|original|distr|source|origine?|agenda|item|point|session|contact|مقدم|اللجنة|التاريخ|الأصل|المصدر)[^:]{0,20}:/iu;
const DATE =
  /(?:\p{Nd}\S{0,2} [\p{L}\p{M}/ ]{3,30}|\p{L}{3} \d{1,2},|\p{Nd}{1,2}[./-]\p{Nd}{1,2}[./-]) ?\p{Nd}{4}\)?$|\d{4}-\d\d-\d\d$/u;
const MONTHS = `january february march april may june july august september october november december
  janvier février mars avril mai juin juillet août septembre octobre novembre décembre
  enero febrero marzo abril mayo junio julio agosto septiembre octubre noviembre diciembre
  يناير فبراير مارس أبريل مايو يونيو يونيه يوليو يوليه أغسطس سبتمبر أكتوبر نوفمبر ديسمبر`.split(/\s+/u);
/** Without a day, only the name of the month tells a date from "Agenda 2030". */
const MONTH_OF_YEAR = new RegExp(String.raw`(?:^|[,،] )(?:${MONTHS.join("|")})(?: de)? \p{Nd}{4}$`, "iu");
/** The sponsors without a colon. */
const SUBMITTED_BY =
  /^(?:(?:co-?)?(?:submitted|sponsored|proposed|presented) by|(?:présenté|soumis|proposé)e? par|(?:presentad|propuest)[oa] por|مقدمة? من)\s/iu;

/** Returns how many paragraphs at the start are the title and the lines around it. */
export function titleBlockLength(all: readonly FileParagraph[]): number {
  const start = all.slice(0, MAX_TITLE_BLOCK);
  const isOpening = (one: FileParagraph): boolean =>
    isNumbered(one) || opensParagraph(one.text) || PART_NAME.test(one.text);
  const opening = start.findIndex((one) => isSentence(one) && isOpening(one));
  const named = start.slice(0, opening === -1 ? 1 : opening).findLastIndex(isNamedTitle);
  // A line of a long title can end with a comma or a colon.
  const isInTitle = (index: number): boolean =>
    [all[index], all[index + 1]].every((one) => one?.isProminent && !isOpening(one));
  let length = start.findIndex((one, index) => index > named && isSentence(one) && !isInTitle(index));
  if (length === -1) return all.length > 1 && all[0]!.isProminent && !isNumbered(all[0]!) ? 1 : 0;
  const [title, name] = [all[opening - 2], all[opening - 1]];
  // Between the title and the first verb stands who speaks. Whatever comes before, such as sponsors, is not the text.
  const isAfterTitle =
    title && !isOpening(title) && (isNamedTitle(title) || (title.isProminent && !endingOf(title.text)));
  if (isAfterTitle && !name!.isProminent && NAME_OF_BODY.test(name!.text)) length = opening - 1;
  // The heading of the first section belongs to the text. Its number can stand on a line of its own.
  const later = new Set(all.slice(length).map(({ style }) => style));
  const isHeading = (one: FileParagraph, index: number): boolean =>
    isNumbered(one) ||
    PART_NAME.test(one.text) ||
    (index === length - 1 && isLead(one) && !NAME_OF_BODY.test(all[length]?.text.replace(/[,،]$/u, "") ?? "")) ||
    (index > 0 && /^heading/.test(one.style ?? "") && later.has(one.style));
  if (length - 1 > named && isLikeLaterHeadings(all, length - 1) && !isNumbered(all[length - 2]!)) length -= 1;
  while (length - 1 > named) {
    if (isHeading(all[length - 1]!, length - 1)) length -= 1;
    else if (/^(?:[IA]\.?|أولا)$/u.test(all[length - 2]?.text ?? "")) length -= 2;
    else break;
  }
  return length;
}

/** Whether a line announces the list below it: "considering", "BACKGROUND:". */
const isLead = ({ text }: FileParagraph): boolean =>
  announcesReasons(text) || (/^\p{L}+\s?:$/u.test(text) && !SUBJECT.test(text) && !OTHER_FIELD.test(text));

/** Whether a line below the title has the type of later headings. What stands before a preamble is the title itself. */
function isLikeLaterHeadings(all: readonly FileParagraph[], at: number): boolean {
  const [{ isProminent, style }, { text }] = [all[at]!, all[at + 1]!];
  if (!isProminent || endingOf(text) === "," || NAME_OF_BODY.test(text.replace(/\s?:$/, ""))) return false;
  const isAlike = (one: FileParagraph): boolean => one.isProminent === true && one.style === style && isTitle(one.text);
  return all.slice(0, at).some((one) => one.isProminent) && all.slice(at + 1, -1).some(isAlike);
}

export function isSentence(paragraph: FileParagraph): boolean {
  const { text, isProminent } = paragraph;
  const ending = endingOf(text);
  if (isNamedTitle(paragraph) || OTHER_FIELD.test(text) || isDesignation(text)) return false;
  if (ending === "," || ending === ";") return true;
  if (isNumbered(paragraph) || opensParagraph(text)) return ending !== null || !isProminent;
  if (ending === null) return !isProminent && text.length > 300;
  return !/^[[(]|\t/.test(text) && /\s/.test(text) && (ending === ":" || !isProminent);
}

function isNumbered({ number, text }: FileParagraph): boolean {
  if (number || hasBullet(text)) return true;
  const typed = startNumberOf(text.split("\n", 1)[0]!);
  return /^[IA]\.?(?:$|\n)|^A\.\s|^1 \p{Lu}[^\d\t]+$/u.test(text) || (typed !== null && !typed.ordinals.ANNEX);
}

const isNamedTitle = ({ style, text }: FileParagraph): boolean =>
  style === "title" || SUBJECT.test(text) || SYMBOL.test(text);

export const oneLine = ({ text }: FileParagraph): string => text.replace(/[^\S\u00a0\u202f]+/g, " ");

/**
 * Without a word or a style that names it, the title is the last prominent line before the text. A date, a field such as
 * the sponsors, or a row of a table is never one, and "Resolution 7" only if no other line can be.
 */
export function titleIn(block: readonly FileParagraph[]): string | null {
  const subject = block.findLastIndex(({ text }) => SUBJECT.test(text));
  const named = subject === -1 ? "" : subjectOf(block, subject);
  if (named !== "") return named;
  const possible = block.filter(mayBeTitle);
  const designation = block.findLastIndex(({ text }) => isDesignation(text));
  const near = possible.filter((one) => block.indexOf(one) > designation);
  const found =
    block.find(({ style, text }) => style === "title" || SYMBOL.test(text)) ??
    near.findLast(({ isProminent }) => isProminent) ??
    (block[designation]?.isProminent ? (near[0] ?? block[designation]) : undefined) ??
    possible.findLast(({ isProminent }) => isProminent) ??
    possible.at(-1) ??
    block[designation];
  return found ? linesOfTitle(block, block.indexOf(found)).map(oneLine).join(" ").replace(SYMBOL, "") || null : null;
}

/** The subject ends where another field begins in its paragraph, and can stand below its name. */
function subjectOf(block: readonly FileParagraph[], index: number): string {
  const { text } = block[index]!;
  const found = SUBJECT.exec(text)!;
  const [first = "", ...further] = text.slice(found.index + found[0].length).split("\n");
  const end = further.findIndex((line) => FIELD.test(line));
  const words = [first, ...further.slice(0, end === -1 ? undefined : end)].join(" ");
  const below = block.slice(index + 1, index + 2).filter(mayBeTitle);
  const lines = words === "" ? below : [{ text: words }, ...linesOfTitle(block, index).slice(1)];
  return lines.map(oneLine).join(" ");
}

function mayBeTitle({ text, isProminent }: FileParagraph): boolean {
  if (SUBJECT.test(text) || OTHER_FIELD.test(text) || isDesignation(text) || /\t|^[[(].*[\])]$/su.test(text))
    return false;
  if (SUBMITTED_BY.test(text) && !startsInLowerCase(text)) return false;
  const date = DATE.exec(text) ?? MONTH_OF_YEAR.exec(text);
  // A place can stand before a date. A title that ends with one has more words.
  if (date && text.slice(0, date.index).split(/\s+/u).length <= 5) return false;
  return /\p{L}{3}/u.test(text) && (isProminent === true || (!FIELD.test(text) && endingOf(text) !== "."));
}

/** The lines of a title can be paragraphs of their own. */
function linesOfTitle(block: readonly FileParagraph[], index: number): FileParagraph[] {
  const goesOn = (at: number): boolean => {
    const [before, line] = [block[at - 1], block[at]];
    if (!before || !line || !mayBeTitle(line) || before.isProminent !== line.isProminent) return false;
    return (
      breaksOff(before.text) ||
      startsInLowerCase(line.text) ||
      (line.isProminent === true && /[,;:]$/.test(before.text))
    );
  };
  let [start, end] = [index, index + 1];
  while (!isNamedTitle(block[start]!) && goesOn(start) && mayBeTitle(block[start - 1]!)) start -= 1;
  while (goesOn(end) || (end > index + 1 && block[end]?.isProminent && isNamedTitle(block[index]!))) end += 1;
  return block.slice(start, end);
}
