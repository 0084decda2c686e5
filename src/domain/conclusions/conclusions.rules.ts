import { createHash } from "node:crypto";
import { canonicalJson } from "../../platform/kernel/json.js";
import { joinText } from "../recommendation/paragraphs.rules.js";

export interface LocalizedText {
  readonly locale: string;
  readonly text: string;
}

/** An endorsed recommendation in the document. */
export interface DocumentItem {
  readonly number: number;
  readonly symbol: string;
  readonly title: string;
  /** The original title and the titles of the conformed translations, sorted by locale. */
  readonly titles: readonly LocalizedText[];
  /** The symbols of the recommendations from which it was forwarded or merged, the nearest first. */
  readonly origins: readonly string[];
  /** The original text and its conformed translations, sorted by locale. */
  readonly texts: readonly LocalizedText[];
}

/** The content of the conclusions in all languages. The hash covers exactly these values. */
export interface ConclusionsDocument {
  readonly series: string;
  readonly number: number;
  readonly title: string;
  /** Sorted by locale. */
  readonly preamble: readonly LocalizedText[];
  readonly items: readonly DocumentItem[];
}

/**
 * Returns the hexadecimal SHA-256 hash of the document in canonical JSON (sorted keys, NFC), sorted by language code. Items
 * without a translated title have no `titles`, so that hashes from before titles were translated stay valid.
 */
export function documentHash({ series, number, title, preamble, items }: ConclusionsDocument): string {
  const texts = (all: readonly LocalizedText[]): { locale: string; text: string }[] =>
    all.map(({ locale, text }) => ({ locale, text }));
  const document = {
    series,
    number,
    title,
    preamble: texts(preamble),
    items: items.map((item) => ({
      number: item.number,
      symbol: item.symbol,
      title: item.title,
      ...(item.titles.length > 1 ? { titles: texts(item.titles) } : {}),
      origins: [...item.origins],
      texts: texts(item.texts),
    })),
  };
  return createHash("sha256").update(canonicalJson(document)).digest("hex");
}

/** The paragraphs of an item in one of its languages. A text is null only if its row was removed. */
export type ItemParagraphs = {
  locale: string;
  paragraphs: { kind: string; level: string; text: string | null }[];
};

/** Extends the hash of a document by the paragraphs of its items. The languages of each are sorted by locale. */
export function hashWithParagraphs(hash: string, items: ItemParagraphs[][]): string {
  return createHash("sha256").update(canonicalJson({ hash, items })).digest("hex");
}

/** Returns whether a document and its paragraphs still have the hashes of their publication. */
export function hasHashes(
  document: ConclusionsDocument,
  items: ItemParagraphs[][],
  { hash, paragraphsHash }: { readonly hash: string | null; readonly paragraphsHash: string | null },
): boolean {
  if (documentHash(document) !== hash) return false;
  if (paragraphsHash !== null) return hashWithParagraphs(hash, items) === paragraphsHash;
  const joined = ({ locale, paragraphs }: ItemParagraphs): LocalizedText => ({
    locale,
    text: joinText(paragraphs.map(({ text }) => text ?? "")),
  });
  const shown = document.items.map((item, index) => ({ ...item, texts: items[index]!.map(joined) }));
  return documentHash({ ...document, items: shown }) === hash;
}

/** Returns the title in one language, or the original one if there is no conformed translation. */
export const titleIn = ({ title, titles }: Pick<DocumentItem, "title" | "titles">, locale: string | null): string =>
  titles.find((one) => one.locale === locale)?.text ?? title;

/** Returns the whole document in one language; null if an item is missing in it. The preamble is optional. */
export function documentText(document: ConclusionsDocument, locale: string): string | null {
  const items: string[] = [];
  for (const item of document.items) {
    const text = item.texts.find((one) => one.locale === locale)?.text;
    if (text === undefined) return null;
    items.push(`${item.number}. ${item.symbol}: ${titleIn(item, locale)}\n\n${text}`);
  }
  const preamble = document.preamble.find((one) => one.locale === locale)?.text;
  return [document.title, ...(preamble ? [preamble] : []), ...items].join("\n\n");
}
