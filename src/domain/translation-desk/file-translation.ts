import type { Transaction } from "../../event-log/transactions.js";
import { requireText } from "../../platform/graphql/input.js";
import { languageTag, type Locale } from "../../platform/graphql/locale.js";
import { IdeaTopic } from "../breakout/topics/idea-topic.entity.js";
import { lockBreakoutRow } from "../breakout/lock-breakout.js";
import { fileLateTranslation } from "../corrigenda/file-late-translation.js";
import { readShownText } from "../corrigenda/shown-text.loaders.js";
import type { Place } from "../corrigenda/shown-text.js";
import { fileAmendmentText } from "../recommendation/amendments/amendment-translation.service.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { MAX_TITLE_LENGTH } from "../recommendation/text-input.js";
import { fileParagraph, fileTitle, requireParagraph } from "../recommendation/amendments/proposing/file-in-parts.js";
import { PassageKind } from "../translation/translation.enums.js";
import type { DeskPassage } from "./tasks.rules.js";
import { wordProposal } from "./word-proposal.js";
import { writeTitle } from "./write-title.js";

/** Takes the lock that edits of a passage take, if it has a translation of its own which `fileTranslation` changes. */
export async function lockOwner(
  tx: Transaction,
  { kind, subjectId, recommendationId, inText }: DeskPassage,
): Promise<void> {
  if (inText)
    await tx.findOne(Recommendation, { where: { id: recommendationId! }, lock: { mode: "pessimistic_write" } });
  if (kind === PassageKind.BREAKOUT_QUESTION) await lockBreakoutRow(tx, subjectId);
  if (kind === PassageKind.TOPIC)
    await lockBreakoutRow(tx, (await tx.findOneByOrFail(IdeaTopic, { id: subjectId })).breakoutId);
}

interface Filed {
  readonly locale: Locale;
  readonly text: string;
  /** The participation. */
  readonly by: string;
}

/**
 * Texts, amendments and titles hold their own translations, which go into ballots, reports and
 * files. Writes a person's translation there, and returns it as it was stored. A proposal becomes an amendment.
 */
export async function fileTranslation(tx: Transaction, passage: DeskPassage, filed: Filed): Promise<string> {
  const { kind, subjectId, part, typed } = passage;
  const { locale, text, by } = filed;
  if (passage.proposal) {
    await wordProposal(tx, passage, filed);
    return text;
  }
  if (passage.inText) {
    const recommendation = await tx.findOneByOrFail(Recommendation, { id: passage.recommendationId! });
    if (passage.inText.isAdopted) return fileBesideAdopted(tx, recommendation, part || null, filed);
    if (kind === PassageKind.PARAGRAPH)
      return fileParagraph(tx, recommendation, { paragraphId: part, locale, text, by });
    if (kind === PassageKind.TITLE)
      return fileTitle(tx, recommendation, locale, requireText("text", text, MAX_TITLE_LENGTH));
    const amendment = await tx.findOneByOrFail(Amendment, { id: subjectId });
    return fileAmendmentText(tx, recommendation, amendment, { locale, text, by });
  }
  if (typed[languageTag(locale)] !== text)
    await writeTitle(tx, passage, { titleTranslations: { ...typed, [languageTag(locale)]: text } }, { locale, text });
  return text;
}

async function fileBesideAdopted(
  tx: Transaction,
  recommendation: Recommendation,
  place: Place,
  { locale, text: sent, by }: Filed,
): Promise<string> {
  const shown = await readShownText(tx, recommendation);
  const text =
    place === null
      ? requireText("text", sent, MAX_TITLE_LENGTH)
      : requireParagraph(sent, place, shown.paragraphsIn(locale));
  const words = new Map([[place, text]]);
  await fileLateTranslation(tx, recommendation, shown, { locale, words, isChecked: false, replacesChecked: false, by });
  return text;
}
