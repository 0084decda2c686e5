import type { Context } from "../../../platform/graphql/context.js";
import { editorialCorrectionsOf } from "../../drafting/corrections/editorial-correction.loaders.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { versionsOf } from "../../recommendation/recommendation.loaders.js";
import type { Wording } from "../wording.js";
import type { TimedSentence } from "./sentence-parts.js";
import { replacedTranslationsOf } from "./summary-record.loaders.js";

/** Quotes the editorial corrections of a text, also those of references, and names its replaced translations. */
export async function editorialSentences(
  context: Context,
  wording: Wording,
  { id, symbol }: Recommendation,
): Promise<TimedSentence[]> {
  const versions = await context.load(versionsOf, id);
  const sentences: TimedSentence[] = versions.flatMap((source) =>
    (source.corrections ?? []).flatMap(({ cited, corrected }) => {
      const text = wording.text("record.reference", { symbol, cited, corrected });
      return cited === corrected ? [] : { source, text, at: source.createdAt };
    }),
  );
  for (const correction of await context.load(editorialCorrectionsOf, id)) {
    const { versionId, paragraphId, paragraphNumber: number, formerWords, words, level, undoneAt } = correction;
    const source = versions.find((one) => one.id === versionId)!;
    const unnumbered = paragraphId === null ? "record.inTitle" : "record.inText";
    const place = wording.text(number === null ? unnumbered : "record.inParagraph", { symbol, number: number ?? "" });
    const parts = [
      words === null ? [] : wording.text("record.editorial", { place, former: formerWords!, words }),
      level === null ? [] : wording.text("record.level", { place, level: wording.text(`level.${level}`) }),
    ];
    sentences.push({ source, at: source.createdAt, text: parts.flat().join(" ") });
    if (undoneAt) sentences.push({ source, at: undoneAt, text: wording.text("record.editorialUndone", { place }) });
  }
  for (const { versionId, locale, isOnlyTitle } of await context.load(replacedTranslationsOf, id)) {
    const source = versions.find((one) => one.id === versionId)!;
    const text = wording.text(isOnlyTitle ? "record.titleReplaced" : "record.translationReplaced", {
      symbol,
      language: wording.text(`corrigendum.${locale}`),
    });
    sentences.push({ source, at: source.createdAt, text });
  }
  return sentences;
}
