import { hasBullet } from "../recommendation/reading/lines.rules.js";
import { endingOf, isTitle, opensParagraph } from "../recommendation/reading/phrases.rules.js";
import { typedNumbersOf } from "../recommendation/reading/typed-number.rules.js";
import type { FileParagraph, SetApart } from "./file-content.js";

export interface Body {
  readonly title: string | null;
  readonly paragraphs: readonly FileParagraph[];
  /** The title block, with the title, and the lines that say when the text was adopted. */
  readonly setApart: readonly SetApart[];
}

const MAX_TITLE_BLOCK = 40;
const SUBJECT = /^(?:subject|title|objet|titre|asunto|objeto|título|الموضوع|العنوان)\s?:\s*/iu;
/** The number of a resolution before its title: "79/10." */
const SYMBOL = /^[A-Z-]{0,4}\p{Nd}{1,4}\/\p{Nd}{1,4}\s?[.\-–]\s+/u;
/** "The General Assembly", which has no comma if its decision follows at once. */
export const NAME_OF_BODY = /^(?:(?:the|les?|la|el|l[ao]s|إن) |l[’'])[^.:]{3,80}$/iu;
const PART_NAME = /^(?:preamble|préambule|preámbulo|(?:ال)?ديباجة|introduction|introducción|مقدمة)$/iu;
const MEETING =
  /^(?:\d{1,3}\S{0,4} (?:\(\p{L}+\) )?(?:plenary meeting|meeting|séance|sesión)|الجلسة (?:العامة )?\p{Nd})[^;:]{0,50}$/u;
const ADOPTED = /^[[(]?(?:adopted|adoptée?|aprobad[oa]|adoptad[oa]|اعتُ?مدت?)(?!\p{L}).{0,120}$/isu;
const DATE = /^\p{Nd}{1,2}\S{0,2} [\p{L}\p{M}/ ]{3,30} \p{Nd}{4}$/u;
const ORNAMENT = /^(?:[-_—–*ـ]\s?){3,}$/u;

/** Tells the text of a file from what stands before and after it. */
export function findBody(all: readonly FileParagraph[]): Body {
  const isContents = ({ style }: FileParagraph): boolean => /^(toc|contents) /.test(style ?? "");
  const others = all.filter((one) => !isContents(one));
  const block = others.slice(0, titleBlockLength(others));
  const setApart = [...block, ...all.filter(isContents)].map(({ text }): SetApart => ({ kind: "TITLE_BLOCK", text }));
  const paragraphs: FileParagraph[] = [];
  let isClosing = false;
  for (const [index, paragraph] of others.entries()) {
    if (index < block.length) continue;
    const text = oneLine(paragraph);
    const isAfterEnd: boolean = endingOf(paragraphs.at(-1)?.text ?? "") === "." && !paragraph.number;
    const isAdoption = ADOPTED.test(text) && (endingOf(text) === null || index >= others.length - 2);
    isClosing =
      ORNAMENT.test(text) || (isAfterEnd && (MEETING.test(text) || isAdoption || (isClosing && DATE.test(text))));
    if (isClosing) setApart.push({ kind: "CLOSING", text: paragraph.text });
    else paragraphs.push(paragraph);
  }
  return { title: titleIn(block), paragraphs, setApart };
}

function titleBlockLength(all: readonly FileParagraph[]): number {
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
    (index > 0 && /^heading/.test(one.style ?? "") && later.has(one.style));
  if (length - 1 > named && isLikeLaterHeadings(all, length - 1) && !isNumbered(all[length - 2]!)) length -= 1;
  while (length - 1 > named) {
    if (isHeading(all[length - 1]!, length - 1)) length -= 1;
    else if (/^(?:[IA]\.?|أولا)$/u.test(all[length - 2]?.text ?? "")) length -= 2;
    else break;
  }
  return length;
}

/** Whether a line below the title has the type of later headings. What stands before a preamble is the title itself. */
function isLikeLaterHeadings(all: readonly FileParagraph[], at: number): boolean {
  const [{ isProminent, style }, { text }] = [all[at]!, all[at + 1]!];
  if (!isProminent || endingOf(text) === "," || NAME_OF_BODY.test(text.replace(/\s?:$/, ""))) return false;
  const isAlike = (one: FileParagraph): boolean => one.isProminent === true && one.style === style && isTitle(one.text);
  return all.slice(0, at).some((one) => one.isProminent) && all.slice(at + 1, -1).some(isAlike);
}

function isSentence(paragraph: FileParagraph): boolean {
  const { text, isProminent } = paragraph;
  const ending = endingOf(text);
  if (isNamedTitle(paragraph)) return false;
  if (ending === "," || ending === ";") return true;
  if (isNumbered(paragraph) || opensParagraph(text)) return ending !== null || !isProminent;
  if (ending === null) return !isProminent && text.length > 300;
  return !/^[[(]|\t/.test(text) && /\s/.test(text) && (ending === ":" || !isProminent);
}

function isNumbered({ number, text }: FileParagraph): boolean {
  if (number || hasBullet(text)) return true;
  return /^[IA]\.?(?:$|\n)|^A\.\s/.test(text) || typedNumbersOf(text).some((one) => one.isClear && !one.ordinals.ANNEX);
}

const isNamedTitle = ({ style, text }: FileParagraph): boolean =>
  style === "title" || SUBJECT.test(text) || SYMBOL.test(text);

const oneLine = ({ text }: FileParagraph): string => text.replace(/[^\S\u00a0\u202f]+/g, " ");

/** Without a word or a style that names it, the title is the last prominent line before the text. */
function titleIn(block: readonly FileParagraph[]): string | null {
  const found =
    block.find(({ text }) => SUBJECT.test(text) && text.replace(SUBJECT, "") !== "") ??
    block.find(({ style, text }) => style === "title" || SYMBOL.test(text)) ??
    block.findLast(({ isProminent, text }) => isProminent && !SUBJECT.test(text)) ??
    block.at(-1);
  if (!found) return null;
  const lines = /[,;:]$/.test(found.text)
    ? block.slice(block.indexOf(found)).filter((one) => one === found || one.isProminent)
    : [found];
  return lines.map(oneLine).join(" ").replace(SUBJECT, "").replace(SYMBOL, "") || null;
}
