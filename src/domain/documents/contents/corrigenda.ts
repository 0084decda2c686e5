import type { Locale } from "../../../platform/graphql/locale.js";
import type { TranslationMark } from "../../corrigenda/corrigendum.enums.js";
import { correctedWords } from "../../corrigenda/corrigendum.rules.js";
import type { Block } from "../document.js";
import type { Wording } from "../wording.js";
import { changedPhrases } from "./changed-phrases.rules.js";

export const CORRIGENDA =
  "corrigenda { number symbol locale reason issuedAt isIntact changes { paragraphId paragraphNumber before after } }";

export interface CorrigendumData {
  readonly number: number | null;
  readonly symbol: string | null;
  readonly locale: Locale;
  readonly reason: string;
  readonly issuedAt: Date | string | null;
  readonly isIntact: boolean;
  readonly changes: readonly {
    readonly paragraphId: string | null;
    readonly paragraphNumber: string | null;
    readonly before: string;
    readonly after: string;
  }[];
}

/** Returns "Corr.1", "Corr.2" and so on. Like all symbols, they are the same in every language. */
export const marksOf = (corrigenda: readonly Pick<CorrigendumData, "number">[]): string[] =>
  corrigenda.map(({ number }) => `Corr.${number}`);

/** Returns a sentence about an issued corrigendum, and one for each phrase that it changes. */
export function notesOn(corrigendum: CorrigendumData, wording: Wording): string[] {
  const { symbol, locale, reason, issuedAt, isIntact, changes } = corrigendum;
  const language = wording.text(`corrigendum.${locale}`);
  return [
    ...(isIntact ? [] : [wording.text("corrigendum.altered", { symbol: symbol! })]),
    wording.text("corrigendum.issued", { symbol: symbol!, at: wording.time(issuedAt!), language, reason }),
    ...changes.flatMap(({ paragraphId, paragraphNumber: number, before, after }) => {
      const place = paragraphId === null ? "title" : number === null ? "unnumbered" : "paragraph";
      return changedPhrases(before, after).map((phrase) =>
        wording.text(`corrigendum.${place}`, { ...phrase, number: number ?? "" }),
      );
    }),
  ];
}

/** Returns the pieces of a row of the negotiating text. An adopted text has no open amendments, so a corrected row is one piece. */
export function withCorrigenda<Piece>(
  row: { readonly key: string; readonly kind: string; readonly locale: Locale; readonly pieces: readonly Piece[] },
  corrigenda: readonly CorrigendumData[],
): readonly (Piece | { text: string; options: [] })[] {
  const text = correctedWords(corrigenda, row.locale, row.kind === "TITLE" ? null : row.key);
  return text === undefined ? row.pieces : [{ text, options: [] }];
}

/** Returns the remarks that stand before the translation of an adopted text. */
export const remarksOn = (marks: readonly TranslationMark[], wording: Wording): string[] =>
  marks.map((mark) => wording.text(`mark.${mark}`));

export const remarkBlocks = (marks: readonly TranslationMark[], wording: Wording, indent = 0): Block[] =>
  remarksOn(marks, wording).map((text) => ({ kind: "small", text, indent }));
