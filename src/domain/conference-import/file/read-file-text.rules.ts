import type { Translations } from "../../../platform/graphql/locale.js";
import { ParagraphKind, ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import { MAX_PARAGRAPHS, splitText } from "../../recommendation/paragraphs.rules.js";
import { readTranslation, withoutTypedNumbers } from "../../recommendation/reading/read-paragraphs.rules.js";
import { type Note, readText } from "../../recommendation/reading/read-text.rules.js";
import type { Structured } from "../../recommendation/structure.rules.js";

type Language = keyof Translations;

/** The keys of a recommendation that decide its paragraphs. While a file is checked, invalid values are undefined. */
interface FileRecommendation {
  readonly texts: { readonly [Tag in Language]?: string | undefined };
  readonly preambular?: number | undefined;
  readonly levels?: readonly (ParagraphLevel | undefined)[] | undefined;
  readonly amendments?: readonly unknown[] | undefined;
}

export interface FileText {
  readonly rows: readonly Structured[];
  /** The paragraphs in each language, the original first. A language that does not match can lack the last ones. */
  readonly languages: readonly { readonly language: Language; readonly parts: readonly string[] }[];
  /** The languages that have another number of paragraphs than the original. */
  readonly unmatched: readonly Language[];
  /** False if a language does not match, or if there are too many paragraphs. With too many, each text is one paragraph. */
  readonly isDivided: boolean;
  /** How many paragraphs the original has, also if it is not divided. */
  readonly count: number;
  readonly notes: readonly Note[];
}

/** Finds the paragraphs of a recommendation that has a text. The original is the first of en, ar, fr and es. */
export function readFileText(recommendation: FileRecommendation): FileText {
  const { texts, preambular, levels, amendments } = recommendation;
  const all = (["en", "ar", "fr", "es"] as const).flatMap((language) => {
    const text = texts[language];
    return text === undefined ? [] : [{ language, text }];
  });
  // Authors who give the position of a paragraph have counted those between blank lines.
  const between = splitText(all[0]!.text).length;
  const isCounted = levels ? levels.length === between : between > 1 && Boolean(preambular || amendments?.length);
  const first = divide(all, recommendation, isCounted);
  const second = first.isDivided || isCounted ? first : divide(all, recommendation, true);
  if (second.isDivided && (second === first || second.count > 1)) return second;
  if (first.count <= MAX_PARAGRAPHS)
    return { ...first, languages: first.languages.map((one) => ({ ...one, parts: fitted(one.parts, first.count) })) };
  const rows = [{ kind: ParagraphKind.OPERATIVE, level: ParagraphLevel.PARAGRAPH }];
  const languages = all.map(({ language, text }) => ({ language, parts: [text] }));
  return { ...first, rows, languages, unmatched: [], notes: [] };
}

/** Paragraphs that the original lacks become lines of its last one, so that no word is lost. */
function fitted(parts: readonly string[], count: number): readonly string[] {
  return parts.length <= count ? parts : [...parts.slice(0, count - 1), parts.slice(count - 1).join("\n")];
}

/** Returns the text of an amendment without the number that is printed before its paragraph anyway. */
export function amendedWording(text: string, row: Structured): string {
  return withoutTypedNumbers([text], [row])[0]!;
}

function divide(
  all: readonly { readonly language: Language; readonly text: string }[],
  { preambular, levels, amendments }: FileRecommendation,
  isByBlankLines: boolean,
): FileText {
  const { language, text } = all[0]!;
  const keepsApart = Boolean(levels || preambular || amendments?.length);
  const options = { locale: language.toUpperCase() as Uppercase<Language>, isByBlankLines, keepsApart };
  let reading = readText(text, options);
  if (preambular !== undefined || levels) {
    const corrections = reading.paragraphs.map(({ line }, index) => {
      const kind = index < (preambular ?? 0) ? ParagraphKind.PREAMBULAR : ParagraphKind.OPERATIVE;
      return { line, kind: preambular === undefined ? null : kind, level: levels?.[index] ?? null };
    });
    reading = readText(text, { ...options, corrections });
  }
  const { paragraphs: rows, notes } = reading;
  const languages = all.map((one, index) => {
    const parts = index === 0 ? rows.map((row) => row.text) : readTranslation(one.text, rows);
    return { language: one.language, parts };
  });
  const unmatched = languages.flatMap(({ language, parts }) => (parts.length === rows.length ? [] : language));
  const isDivided = rows.length <= MAX_PARAGRAPHS && unmatched.length === 0;
  return { rows, languages, unmatched, isDivided, count: rows.length, notes };
}
