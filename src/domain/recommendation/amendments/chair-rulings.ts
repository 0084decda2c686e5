import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { refuseInput, refuseState } from "../../refusals.js";
import type { Recommendation } from "../recommendation.entity.js";
import { contestInsertions, mayBeAlternatives } from "./alternatives.rules.js";
import { Amendment, AmendmentAcceptance } from "./amendment.entity.js";
import { ContradictionRuling } from "./amendment.enums.js";
import { AmendmentAlternativesRuledEvent, AmendmentReducedEvent, idsOf } from "./amendment.events.js";
import { isInText, isUnsettled } from "./amendment.rules.js";
import { allChangesOf, type AmendmentChange, changesOf } from "./change.rules.js";
import { consequencesOfRuling } from "./adoption/consequences.rules.js";
import { contradictionsOf, reasonFor, restOf } from "./contradictions.rules.js";
import { deleteTexts } from "./adoption/merge-translations.js";
import { outcomesOf } from "./adoption/outcomes.rules.js";
import { applyOutcomes, lapseAmendments, readAmendedText, unsettledAmendments } from "./adoption/settle-amendments.js";
import { applyEdits } from "./word-edits.rules.js";

/** Ends an amendment that adopted ones contradict, or limits it to the rest. */
export async function ruleOnContradiction(
  tx: Transaction,
  recommendation: Recommendation,
  amendment: Amendment,
  ruling: ContradictionRuling,
): Promise<void> {
  const all = await tx.findBy(Amendment, { recommendationId: recommendation.id });
  const contradictions = contradictionsOf(amendment, all);
  if (contradictions.length === 0)
    refuseState("AMENDMENT_NOT_CONTRADICTED", amendment, "No adopted amendment contradicts this one.");
  if (ruling === ContradictionRuling.LAPSE)
    return lapseAmendments(tx, [{ amendment, reason: reasonFor(contradictions) }]);
  const targetOf = await readTargets(tx, recommendation, amendment);
  const rest = new Map(changesOf(amendment).map((one) => [one.id, restOf(amendment, one, targetOf(one), all)]));
  if ([...rest.values()].every((change) => change === null))
    refuseState(
      "AMENDMENT_CONTRADICTED",
      amendment,
      "Adopted amendments contradict everything that this one changes. Let it lapse or put it to the vote.",
    );
  // The sponsors accepted another text.
  await tx.delete(AmendmentAcceptance, { amendmentId: amendment.id });
  tx.publish(AmendmentReducedEvent, amendment.roundTableId, idsOf(amendment));
  await replaceChanges(tx, recommendation, { ...amendment, changes: amendment.changes && changesOf(amendment) }, rest);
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
  const targetOf = await readTargets(tx, recommendation, amendment);
  const pairs = changesOf(amendment).flatMap((own) => changesOf(other).map((theirs) => ({ own, theirs })));
  if (areAlternatives && !pairs.some(({ own, theirs }) => mayBeAlternatives(targetOf(own), theirs, !isPending, own)))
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
  const contested = (isPending ? [] : pairs).flatMap(({ own, theirs }) => {
    const edits = contestInsertions(targetOf(own), theirs, own);
    return edits ? [[own.id, { ...own, edits, text: applyEdits(targetOf(own), edits) }] as const] : [];
  });
  if (contested.length > 0) await replaceChanges(tx, recommendation, amendment, new Map(contested));
}

/** Replaces or removes changes of an amendment, and adapts the amendments to it. */
async function replaceChanges(
  tx: Transaction,
  recommendation: Recommendation,
  amendment: Amendment,
  changed: ReadonlyMap<string, AmendmentChange | null>,
): Promise<void> {
  // They translate the old text.
  await deleteTexts(tx, amendment.id);
  const subs = (await unsettledAmendments(tx, recommendation.id)).filter(({ parentId }) => parentId === amendment.id);
  const pending = [amendment, ...subs];
  const outcomes = outcomesOf(pending.flatMap(allChangesOf), [(open) => consequencesOfRuling(changed, open)]);
  await applyOutcomes(tx, recommendation.id, pending, outcomes);
}

/** Returns a function that gives the text that a change changes: that of its paragraph or of the change that it amends. */
async function readTargets(
  tx: EntityManager,
  recommendation: Recommendation,
  { parentId }: Amendment,
): Promise<(change: AmendmentChange) => string> {
  const targets =
    parentId === null
      ? await readAmendedText(tx, recommendation)
      : changesOf(await tx.findOneByOrFail(Amendment, { id: parentId }));
  const texts = new Map(targets.map(({ id, text }) => [id, text]));
  return (change) => texts.get(change.parentId ?? change.paragraphId!) ?? "";
}
