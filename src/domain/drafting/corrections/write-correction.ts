import { createHash } from "node:crypto";
import type { Transaction } from "../../../event-log/transactions.js";
import type { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentKind } from "../../recommendation/amendments/amendment.enums.js";
import { allChangesOf, type AmendmentChange } from "../../recommendation/amendments/change.rules.js";
import {
  consequencesOfRevision,
  consequencesOfRuling,
} from "../../recommendation/amendments/adoption/consequences.rules.js";
import { type Outcomes, outcomesOf } from "../../recommendation/amendments/adoption/outcomes.rules.js";
import * as settling from "../../recommendation/amendments/adoption/settle-amendments.js";
import { titleIn, withoutTitle } from "../../recommendation/amendments/title.rules.js";
import type { Paragraph } from "../../recommendation/paragraphs.rules.js";
import type { Recommendation } from "../../recommendation/recommendation.entity.js";
import { RecommendationRevisedEvent } from "../../recommendation/recommendation.events.js";
import { type CurrentText, replaceText, type TextChange } from "../../recommendation/versions/text-versions.js";
import { AgreedParagraph } from "../paragraphs.entity.js";
import { followCorrection } from "./editorial-correction.rules.js";

/** One paragraph, or the title, as it is and as it will be. */
export interface Step {
  /** The text with its title. */
  readonly paragraphs: readonly Paragraph[];
  readonly before: Paragraph;
  readonly after: Paragraph;
}

export const paragraphsAfter = ({ paragraphs, after }: Step): Paragraph[] =>
  paragraphs.map((one) => (one.id === after.id ? after : one));

/** Returns how open amendments follow a correction: first its words, then its level. */
export function outcomesOfCorrection(step: Step, pending: readonly Amendment[]): Outcomes {
  const { before, after } = step;
  const isAffected = ({ kind, paragraphId }: AmendmentChange): boolean =>
    kind === AmendmentKind.REPLACE && paragraphId === before.id && before.text !== after.text;
  const reworded = paragraphsAfter({ ...step, after: { ...before, text: after.text } });
  return outcomesOf(pending.flatMap(allChangesOf), [
    (open) => {
      const followed = open.filter(isAffected).map((one) => followCorrection(one, before.text, after.text));
      return consequencesOfRuling(new Map(followed.map((one) => [one.id, one])), open);
    },
    (open) => consequencesOfRevision(reworded, paragraphsAfter(step), open, "KEPT"),
  ]);
}

/** Writes the version of a correction or of its undoing, and returns its number. An agreed paragraph stays agreed. */
export async function writeCorrection(
  tx: Transaction,
  recommendation: Recommendation,
  current: CurrentText,
  step: Step,
  change: Pick<TextChange, "by" | "restores"> & Required<Pick<TextChange, "translations">>,
): Promise<number> {
  const { id: recommendationId, roundTableId, titleTranslations } = recommendation;
  const pending = await settling.unsettledAmendments(tx, recommendationId);
  for (const { id, locale, text } of change.translations)
    await settling.adaptAmendmentsToTranslation(tx, recommendation, { locale, texts: new Map([[id, text]]) });
  const all = paragraphsAfter(step);
  const text = { title: titleIn(all), titleTranslations, paragraphs: withoutTitle(all) };
  const version = await replaceText(tx, recommendation, current, { ...text, ...change });
  tx.publish(RecommendationRevisedEvent, roundTableId, { recommendationId, version });
  await settling.applyOutcomes(tx, recommendationId, pending, outcomesOfCorrection(step, pending));
  const mark = { recommendationId, paragraphId: step.before.id, textHash: hashOf(step.before) };
  await tx.update(AgreedParagraph, mark, { textHash: hashOf(step.after) });
  return version;
}

const hashOf = ({ text }: Paragraph): string => createHash("sha256").update(text).digest("hex");
