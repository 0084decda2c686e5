import type {
  FileTranslationInput,
  Locale,
  ParagraphLevel,
  TextsTranslationQuery,
} from "../../../api/generated/types.js";
import { compare } from "../../../parts/text/compare.js";
import { isVotable } from "./text-state.js";

export type Text = NonNullable<TextsTranslationQuery["recommendation"]>;
type Pieces = Readonly<ReturnType<typeof compare>>;

/** What somebody has typed for one paragraph or for the title. */
export interface Typed {
  readonly text: string;
  /** The original that was translated. If it differs from the present one, the text was revised meanwhile. */
  readonly original: string;
  /** The filed translation that the user has seen, or an empty text. If it differs from the present one, somebody else has filed that. */
  readonly seen: string;
  /** Whether the translator has gone on to the next paragraph. */
  readonly isDone: boolean;
}

/** What is typed and not filed yet, by `paragraphId`; the title has the key `title`. It is stored as one draft. */
export type TypedTranslation = Readonly<Record<string, Typed>>;

/** The title or a paragraph beside its translation. */
export interface Row {
  readonly key: string;
  /** The number of an operative paragraph; null for the others. */
  readonly number: string | null;
  /** Null for the title. */
  readonly level: ParagraphLevel | null;
  readonly isPreambular: boolean;
  /** What is printed before the paragraph in the language from which somebody translates, and in that of the translation. */
  readonly sourceLabel: string | null;
  readonly label: string | null;
  readonly original: string;
  /** The text in the language from which somebody translates; the original if there is none. */
  readonly source: string;
  readonly translation: string;
  /** The translation on the server; an empty text if there is none. */
  readonly filed: string;
  /** The filed translation that the user has seen. */
  readonly seen: string;
  /** Another translation that somebody else has filed since the user has begun to type; null if there is none. */
  readonly other: string | null;
  /** The original to which the translation belongs. It is older than `original` if there are `changes`. */
  readonly translatedFrom: string;
  readonly isDone: boolean;
  /** What has changed in the original since it was translated; null if nothing has. */
  readonly changes: Pieces | null;
}

type Place = Pick<Row, "number" | "level" | "isPreambular" | "sourceLabel" | "label">;

export const TITLE = "title";

interface Titled {
  readonly currentVersion: {
    readonly title: string;
    readonly languages: readonly { readonly locale: Locale; readonly title: string | null }[];
  };
}

/** Returns the title in one language, or the original one if it is not translated. */
export const titleIn = ({ currentVersion: { title, languages } }: Titled, locale: Locale): string =>
  languages.find((one) => one.locale === locale)?.title ?? title;

interface Rights {
  readonly canFile: boolean;
  /** Whether the paragraphs cannot be typed in place. */
  readonly isFinal: boolean;
  /** A checked translation without a title can still get one. */
  readonly needsTitle: boolean;
  /** Whether only a correction after adoption changes the words. */
  readonly isFixed: boolean;
}

/** Returns what the secretariat can do with one language of a text. */
export function rightsOf(text: Text, to: Locale): Rights {
  const { conformity, conformityAtVote, title, marks } =
    text.currentVersion.languages.find(({ locale }) => locale === to) ?? {};
  const isChecked = (value: typeof conformity): boolean => value === "CONFORMED" || value === "ORIGINAL";
  const canFile = isVotable(text) || text.takesLateTranslations;
  const isVoted = !isVotable(text) && isChecked(conformityAtVote);
  const isFinal = isVoted || (isChecked(conformity) && !marks?.includes("OUTDATED"));
  return { canFile, isFinal, needsTitle: isFinal && title === null, isFixed: isVoted || !canFile };
}

/**
 * Returns the title and all paragraphs with their translations: what was typed, or else what was filed. Rows that the user
 * cannot change have only what was filed.
 */
export function rowsOf(
  text: Text,
  from: Locale,
  to: Locale,
  typed: TypedTranslation,
  isEditable: (key: string) => boolean,
): Row[] {
  const { originalLocale, paragraphs, languages } = text.currentVersion;
  const title = titleIn(text, originalLocale);
  const target = languages.find(({ locale }) => locale === to);
  const filedTitle = target?.title ?? "";
  const outdated = new Map(
    [target?.outdated, target?.keptAfterCorrection, target?.outdatedElsewhere]
      .flatMap((list) => list ?? [])
      .map((one) => [one.paragraphId, one]),
  );
  const rowOf = (key: string, place: Place, original: string, source: string, filed: string): Row => {
    const earlier = key === TITLE ? (target?.outdatedTitle ?? outdated.get(text.id)) : outdated.get(key);
    const mine = isEditable(key) ? typed[key] : undefined;
    const base = { key, ...place, original, source, filed, seen: mine?.seen ?? filed, other: null };
    if (mine) {
      const changes = mine.original === original ? null : compare(mine.original, original);
      const other = [mine.seen, mine.text.trim(), ""].includes(filed) ? null : filed;
      const isDone = mine.isDone && !changes && other === null && mine.text.trim() !== "";
      return { ...base, translation: mine.text, translatedFrom: mine.original, other, isDone, changes };
    }
    if (!earlier || (filed && filed !== earlier.text))
      return { ...base, translation: filed, translatedFrom: original, isDone: filed !== "", changes: null };
    const { text: translation, pieces: changes } = earlier;
    const translatedFrom = changes.map(({ op, text: piece }) => (op === "INSERT" ? "" : piece)).join("");
    return { ...base, translation, translatedFrom, isDone: false, changes };
  };
  return [
    rowOf(
      TITLE,
      { number: null, level: null, isPreambular: false, sourceLabel: null, label: null },
      title,
      titleIn(text, from),
      filedTitle,
    ),
    ...paragraphs.map(({ paragraphId, kind, level, number, texts, ...labels }) => {
      const place = {
        number,
        level,
        isPreambular: kind === "PREAMBULAR",
        sourceLabel: labels[from],
        label: labels[to],
      };
      const textIn = (locale: Locale): string => texts.find((one) => one.locale === locale)?.text ?? "";
      const original = textIn(originalLocale);
      return rowOf(paragraphId, place, original, textIn(from) || original, textIn(to));
    }),
  ];
}

/** Returns what was typed and can no longer be filed, because the paragraph was removed or its translation is final. */
export function lostTexts(rows: readonly Row[], typed: TypedTranslation): string[] {
  const shown = new Map(rows.map(({ key, translation }) => [key, translation.trim()]));
  return Object.entries(typed).flatMap(([key, { text }]) => (["", shown.get(key)].includes(text.trim()) ? [] : [text]));
}

/** Returns the row to translate after the given one: the next that is not done, or else the first; null if all are done. */
export function nextRow(rows: readonly Row[], key: string | null): Row | null {
  const place = rows.findIndex((one) => one.key === key);
  const isLeft = (one: Row): boolean => !one.isDone && one.key !== key;
  return rows.slice(place + 1).find(isLeft) ?? rows.find(isLeft) ?? null;
}

/**
 * Returns what a file enters into the rows, with one text for each. It never replaces a title, and an empty text nothing.
 * `originals`: those of the rows when the file was read. A row that has another one by now stays open.
 */
export function filledFrom(
  rows: readonly Row[],
  texts: readonly string[],
  originals: readonly string[],
  replaces: boolean,
): TypedTranslation {
  return Object.fromEntries(
    rows.flatMap(({ key, translation, filed }, index) => {
      const text = texts[index]?.trim();
      const isFree = translation.trim() === "" || (replaces && key !== TITLE);
      return text && isFree ? [[key, { text, original: originals[index] ?? "", seen: filed, isDone: true }]] : [];
    }),
  );
}

/** Reads a stored draft. */
export function readTyped(draft: string): TypedTranslation {
  return draft === "" ? {} : (JSON.parse(draft) as TypedTranslation);
}

/** Returns the text of one paragraph. A blank line would begin another one. */
export const withoutBlankLines = (text: string): string => text.trim().replaceAll(/\n\s*\n/g, "\n");

export const directionOf = (one: Locale): "rtl" | "ltr" => (one === "AR" ? "rtl" : "ltr");

/** Names the words that the page shows, so that the server refuses a translation or a check if they have changed since. */
export function seenIn({
  id,
  currentVersion,
  corrigenda,
}: Text): Pick<FileTranslationInput, "recommendationId" | "expectedVersion" | "expectedCorrigendumCount"> {
  return { recommendationId: id, expectedVersion: currentVersion.number, expectedCorrigendumCount: corrigenda.length };
}
