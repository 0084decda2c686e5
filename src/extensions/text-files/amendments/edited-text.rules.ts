import type { Locale } from "../../../platform/graphql/locale.js";
import { visibleText } from "../../../platform/kernel/text.js";
import { titleIn } from "../../../domain/recommendation/amendments/title.rules.js";
import { ParagraphKind, ParagraphLevel } from "../../../domain/recommendation/paragraphs/paragraph.enums.js";
import {
  joinText,
  type Paragraph,
  type ParagraphContent,
  splitText,
} from "../../../domain/recommendation/paragraphs.rules.js";
import { fitLevels } from "../../../domain/recommendation/reading/levels.rules.js";
import {
  endingOf,
  opensOperative,
  opensParagraph,
  opensPreambular,
} from "../../../domain/recommendation/reading/phrases.rules.js";
import { paragraphLabels } from "../../../domain/recommendation/reading/printed-label.rules.js";
import { depthOf, structureProblem } from "../../../domain/recommendation/structure.rules.js";
import { similarity, wordsOf } from "../../../domain/recommendation/word-diff.rules.js";
import type { FileParagraph } from "../file-content.js";
import type { FileRow } from "./file-row.rules.js";
import { fileRows, printedRow, shownLevels } from "./file-rows.rules.js";
import { matchRows } from "./match-rows.rules.js";

const { PARAGRAPH, UNNUMBERED, HEADING, ANNEX } = ParagraphLevel;

/** A paragraph as the delegation wants it. */
export interface EditedParagraph extends ParagraphContent {
  /** The levels of the parts that were split off. `text` has them after blank lines. */
  readonly levels: readonly ParagraphLevel[];
  /** The downloaded paragraphs from which its words come. */
  readonly sources: readonly Paragraph[];
}

/** Returns the index of the title among the paragraphs of a file; -1 if it was deleted. */
export function findTitle(file: readonly FileParagraph[], downloaded: readonly Paragraph[]): number {
  const likeness = (one: string, other: string): number => similarity(wordsOf(one), wordsOf(other));
  const scores = file.slice(0, 20).map(({ text, style }) => {
    const score = likeness(text, titleIn(downloaded));
    if (style === "title") return 2 + score;
    return downloaded.slice(0, 20).some((one) => likeness(text, one.text) > score) ? 0 : score;
  });
  const best = Math.max(...scores);
  return best >= 0.4 ? scores.indexOf(best) : -1;
}

/** Reads the paragraphs below the title. Numbers only show levels: their values say nothing, because they shift. */
export function editedText(
  file: readonly FileParagraph[],
  body: readonly Paragraph[],
  locale: Locale,
): EditedParagraph[] {
  const labels = paragraphLabels(body, locale);
  const printed = body.map((one, index) => printedRow(one, labels[index]!));
  const rows = fileRows(file, printed);
  const shown = shownLevels(rows);
  const matches = matchRows(
    printed.map(({ text }) => text),
    rows.map(({ text }) => text),
    (source, row) =>
      (shown[row] ?? body[source]!.level) === body[source]!.level && !rows[row]!.number === !labels[source],
  );
  let previous = PARAGRAPH;
  const levelAt = (row: number): ParagraphLevel => (previous = shown[row] ?? levelAfter(previous, rows[row]!.text));
  const edited = matches.flatMap(({ rows: [first, ...further], sources }): EditedParagraph[] => {
    const [row, at] = [rows[first!]!, sources[0] ?? -1];
    const [source, old] = [body[at], printed[at]];
    const hasOldNumber = row.number?.typed === old?.number?.typed && !row.formatted;
    // Where Rotunda prints no number, what looks like one belongs to the words.
    const isNumberInText = old && !labels[at] && old.text !== old.whole;
    const keepsLevel =
      source &&
      (hasOldNumber ||
        isNumberInText ||
        !(shown[first!] ?? (opensPreambular(row.text) && !opensPreambular(source.text))));
    const level = keepsLevel ? (previous = source.level) : levelAt(first!);
    let text = isNumberInText ? row.whole : row.text;
    if (source) text = visibleText(row.whole) === visibleText(old!.whole) ? source.text : asStored(text, source.text);
    const whole: EditedParagraph = {
      kind:
        source && (hasOldNumber || (level === HEADING && source.level === HEADING))
          ? source.kind
          : likelyKind(row, level, source?.kind),
      level,
      text: joinText([text, ...further.map((index) => rows[index]!.text)]),
      levels: further.map(levelAt),
      sources: sources.map((index) => body[index]!),
    };
    const kinds = further.map((index, nth) => likelyKind(rows[index]!, whole.levels[nth]!, whole.kind));
    if (kinds.every((kind) => kind === whole.kind)) return [whole];
    return splitParts(whole).map((part, nth) => ({ ...part, kind: kinds[nth - 1] ?? part.kind }));
  });
  return fitted(withPreambleFirst(edited), structureProblem(body) === null);
}

/** Takes back the codes that a file shows for characters which it cannot have. */
export function asStored(text: string, stored: string): string {
  return text.replace(/\[U\+((?:10|[\dA-F])?[\dA-F]{4})\]/g, (code, hex: string) => {
    const character = String.fromCodePoint(parseInt(hex, 16));
    return stored.includes(character) && !stored.includes(code) ? character : code;
  });
}

function levelAfter(previous: ParagraphLevel, text: string): ParagraphLevel {
  if (opensParagraph(text) || previous === HEADING) return PARAGRAPH;
  return previous === ANNEX ? UNNUMBERED : previous;
}

/** `former`: the kind of the paragraph from which its words come. */
function likelyKind({ text, number }: FileRow, level: ParagraphLevel, former?: ParagraphKind): ParagraphKind {
  const isTelling =
    level === ANNEX || level === HEADING || (level === PARAGRAPH && (number !== null || opensParagraph(text)));
  if (former && (!isTelling || (number && former === ParagraphKind.OPERATIVE))) return former;
  const isReason = opensPreambular(text) || (!number && !opensOperative(text) && endingOf(text) === ",");
  return isReason && level !== ANNEX ? ParagraphKind.PREAMBULAR : ParagraphKind.OPERATIVE;
}

/** Ends the preamble where the fewest paragraphs get another kind. Old ones count more, and new sub-paragraphs follow. */
function withPreambleFirst(edited: readonly EditedParagraph[]): EditedParagraph[] {
  let [score, best, end] = [0, 0, 0];
  for (const [index, { kind, level, sources }] of edited.entries()) {
    const follows = depthOf(level) > 1 && sources.every((one) => depthOf(one.level) <= 1);
    const weight = follows ? 0 : sources.length > 0 ? edited.length : 1;
    score += kind === ParagraphKind.PREAMBULAR ? weight : -weight;
    if (score > best || (end === index && end > 0 && depthOf(level) > 1)) [best, end] = [score, index + 1];
  }
  return edited.map((one, index) => ({
    ...one,
    kind: index < end ? ParagraphKind.PREAMBULAR : ParagraphKind.OPERATIVE,
  }));
}

/**
 * Raises sub-paragraphs that have lost their paragraph, unless the download had such a flaw. The parts of a split become
 * paragraphs of their own if it changes to what the later ones belong.
 */
function fitted(edited: readonly EditedParagraph[], wasSound: boolean): EditedParagraph[] {
  const separated = edited.flatMap((one, index) => {
    const [depth, next] = [depthOf(one.level), depthOf(edited[index + 1]?.level ?? ANNEX)];
    const isWithin = (level: ParagraphLevel): boolean => level === one.level || depthOf(level) > depth;
    return one.levels.length === 0 || (one.levels.every(isWithin) && next <= depth + 1) ? one : splitParts(one);
  });
  if (!wasSound || structureProblem(separated.flatMap(splitParts)) === null) return separated;
  const parts = separated.flatMap(splitParts);
  return fitLevels(parts).map((one, index) => (depthOf(parts[index]!.level) > 1 ? one : parts[index]!));
}

export function splitParts(one: EditedParagraph): EditedParagraph[] {
  if (one.levels.length === 0) return [one];
  return splitText(one.text).map((text, index) => ({
    ...one,
    text,
    level: one.levels[index - 1] ?? one.level,
    levels: [],
  }));
}
