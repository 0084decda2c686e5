import type { Context } from "../../../platform/graphql/context.js";
import { participationById } from "../../conference/conference.loaders.js";
import { withdrawalsOf } from "../../drafting/corrections/amendment-correction.loaders.js";
import { editorialCorrectionsOf } from "../../drafting/corrections/editorial-correction.loaders.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { amendmentById } from "../../recommendation/amendments/amendment.loaders.js";
import { amendmentSymbol } from "../../recommendation/amendments/amendment.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { recommendationById, versionsOf } from "../../recommendation/recommendation.loaders.js";
import type { Wording } from "../wording.js";
import { proposalSentences } from "./drafting-sentences.js";
import { delegationName, type TimedSentence } from "./sentence-parts.js";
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
  for (const { versionId, locale } of await context.load(replacedTranslationsOf, id)) {
    const source = versions.find((one) => one.id === versionId)!;
    const text = wording.text("record.translationReplaced", {
      symbol,
      language: wording.text(`corrigendum.${locale}`),
    });
    sentences.push({ source, at: source.createdAt, text });
  }
  return sentences;
}

/**
 * Returns all sentences about an amendment that a correction has replaced or staff have withdrawn; null for others. A replaced
 * one names no proposer, because that name may be the slip. The sentence of its replacement has the right one.
 */
export async function withdrawalSentences(
  context: Context,
  wording: Wording,
  source: Amendment,
  symbol: string,
): Promise<TimedSentence[] | null> {
  const withdrawals = await context.load(withdrawalsOf, source.recommendationId);
  const withdrawal = withdrawals.find(({ amendmentId }) => amendmentId === source.id);
  if (!withdrawal) return null;
  const { displayName: person } = (await context.load(participationById, withdrawal.withdrawnById))!;
  if (withdrawal.replacementId === null) {
    const name = await delegationName(context, wording, source.proposedById);
    const text = wording.text("record.withdrawnAloud", { symbol, name, person });
    return [...(await proposalSentences(context, wording, source, symbol)), { source, text, at: source.settledAt! }];
  }
  const { number, proposedById, proposedAt: at } = (await context.load(amendmentById, withdrawal.replacementId))!;
  const replacement = amendmentSymbol(
    (await context.load(recommendationById, source.recommendationId))!.symbol,
    number,
  );
  const key = proposedById === source.proposedById ? "record.reworded" : "record.renamed";
  return [{ source, at, text: wording.text(key, { symbol, replacement, person }) }];
}
