import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { refuseInput, refuseState } from "../../refusals.js";
import type { Recommendation } from "../recommendation.entity.js";
import { readCurrentText } from "../text-versions.js";
import { contestInsertions, mayBeAlternatives } from "./alternatives.rules.js";
import { Amendment, AmendmentAcceptance } from "./amendment.entity.js";
import { ContradictionRuling } from "./amendment.enums.js";
import { AmendmentAlternativesRuledEvent, AmendmentReducedEvent, idsOf } from "./amendment.events.js";
import { isInText, isUnsettled } from "./amendment.rules.js";
import { consequencesOfRuling } from "./consequences.rules.js";
import { reasonFor } from "./contradictions.rules.js";
import { deleteTexts } from "./merge-translations.js";
import {
  applyConsequences,
  changeOf,
  lapseAmendments,
  readContradictions,
  unsettledAmendments,
} from "./settle-amendments.js";
import type { Edit } from "./word-edits.rules.js";

/** Ends an amendment that adopted ones contradict, or limits it to the rest. */
export async function ruleOnContradiction(
  tx: Transaction,
  recommendation: Recommendation,
  amendment: Amendment,
  ruling: ContradictionRuling,
): Promise<void> {
  const contradictions = await readContradictions(tx, amendment);
  if (contradictions.length === 0)
    refuseState("AMENDMENT_NOT_CONTRADICTED", amendment, "No adopted amendment contradicts this one.");
  if (ruling === ContradictionRuling.LAPSE)
    return lapseAmendments(tx, [{ amendment, reason: reasonFor(contradictions) }]);
  const rest = (amendment.edits ?? []).filter(({ contested }) => !contested);
  if (rest.length === 0)
    refuseState(
      "AMENDMENT_CONTRADICTED",
      amendment,
      "Adopted amendments contradict everything that this one changes. Let it lapse or put it to the vote.",
    );
  // The sponsors accepted another text.
  await tx.delete(AmendmentAcceptance, { amendmentId: amendment.id });
  tx.publish(AmendmentReducedEvent, amendment.roundTableId, idsOf(amendment));
  await replaceEdits(tx, recommendation, amendment, rest);
}

/**
 * Records whether two amendments that insert words at one place are alternatives, so that adopting one contradicts the
 * other. The second one may be part of the text already.
 */
export async function ruleOnAlternatives(
  tx: Transaction,
  recommendation: Recommendation,
  [amendment, other]: readonly [Amendment, Amendment],
  areAlternatives: boolean,
): Promise<void> {
  if (amendment.alternatives.includes(other.number) === areAlternatives) return;
  if (!isUnsettled(amendment.state))
    refuseState("AMENDMENT_STATE", amendment, `The amendment is ${amendment.state}. There is nothing left to decide.`);
  const isPending = isUnsettled(other.state);
  if (!isPending && !(areAlternatives && isInText(other.state)))
    refuseState("AMENDMENT_STATE", other, `The other amendment is ${other.state}. The ruling would change nothing.`);
  const before = await readTarget(tx, recommendation, amendment);
  const [change, otherChange] = [changeOf(amendment), changeOf(other)];
  if (areAlternatives && !mayBeAlternatives(before, otherChange, !isPending, change))
    refuseInput("AMENDMENTS_COMPATIBLE", "alternativeId", "The two amendments do not insert words at one place.", [
      amendment,
      other,
    ]);
  const update = areAlternatives ? "array_append" : "array_remove";
  for (const [one, { number }] of [
    [amendment, other],
    [other, amendment],
  ] as const)
    if (isUnsettled(one.state))
      await tx.query(`UPDATE amendment SET alternatives = ${update}(alternatives, $2) WHERE id = $1`, [one.id, number]);
  const details = { alternativeId: other.id, areAlternatives };
  tx.publish(AmendmentAlternativesRuledEvent, amendment.roundTableId, { ...idsOf(amendment), ...details });
  const contested = isPending ? null : contestInsertions(before, otherChange, change);
  if (contested) await replaceEdits(tx, recommendation, amendment, contested);
}

/** Gives an amendment other edits, and adapts the amendments to it. */
async function replaceEdits(
  tx: Transaction,
  recommendation: Recommendation,
  amendment: Amendment,
  edits: readonly Edit[],
): Promise<void> {
  // They translate the old text.
  await deleteTexts(tx, amendment.id);
  const pending = await unsettledAmendments(tx, recommendation.id);
  const before = await readTarget(tx, recommendation, amendment);
  const effects = consequencesOfRuling(before, { ...changeOf(amendment), edits }, pending.map(changeOf));
  await applyConsequences(tx, recommendation.id, pending, effects);
}

/** Returns the text that an amendment changes: that of its paragraph or of the amendment that it amends. */
async function readTarget(tx: EntityManager, recommendation: Recommendation, amendment: Amendment): Promise<string> {
  if (amendment.parentId !== null)
    return changeOf(await tx.findOneByOrFail(Amendment, { id: amendment.parentId })).text!;
  const { paragraphs } = await readCurrentText(tx, recommendation);
  return paragraphs.find(({ id }) => id === amendment.paragraphId)?.text ?? "";
}
