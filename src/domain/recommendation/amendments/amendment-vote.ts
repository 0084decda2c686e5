import { type EntityManager, In, IsNull, MoreThan } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { refuseState } from "../../refusals.js";
import { Recommendation } from "../recommendation.entity.js";
import { requireNoAmendmentUnderVote, requireTextNotVotedOn } from "./proposing/amendment-checks.js";
import { Amendment } from "./amendment.entity.js";
import { AmendmentKind, AmendmentState } from "./amendment.enums.js";
import { AmendmentAdoptedEvent, AmendmentRejectedEvent, AmendmentRuledEvent, idsOf } from "./amendment.events.js";
import { isInText, isUnsettled } from "./amendment.rules.js";
import { allChangesOf, type AmendmentChange, changesOf, columnsFor } from "./change.rules.js";
import { reasonFor } from "./contradictions.rules.js";
import { deleteOutdatedTexts } from "./adoption/merge-translations.js";
import { outcomesOfAdoption, outcomesOfRevision } from "./adoption/outcomes.rules.js";
import { requireApplicable } from "./adoption/require-applicable.js";
import {
  incorporate,
  lapseSubAmendments,
  readAmendedText,
  readContradictions,
  settle,
  unsettledAmendments,
} from "./adoption/settle-amendments.js";
import { undoAdoptionOf } from "./adoption/undo-adoption.js";
import { votingOrder } from "./voting-order.rules.js";
import { dropPositionsWithoutSeat } from "./positions/stored-positions.js";
import { AMENDMENT_CONTENT } from "./amendment.audit.js";

/** An amendment that is put to the vote. The chair may depart from the recommended order, but gets a warning. */
export interface AmendmentUnderVote {
  readonly amendment: Amendment;
  readonly warnings: readonly string[];
}

/**
 * Called when a ballot on the amendment opens: IN_ORDER → PUT_TO_VOTE. If the chair has not ruled on the amendment yet,
 * putting it to the vote rules that it is in order.
 */
export async function putToVote(tx: Transaction, amendmentId: string): Promise<AmendmentUnderVote> {
  const { amendment, recommendation } = await lockRecommendation(tx, amendmentId);
  if (amendment.state === AmendmentState.PROPOSED) {
    tx.publish(AmendmentRuledEvent, amendment.roundTableId, { ...idsOf(amendment), inOrder: true, grounds: null });
    amendment.state = AmendmentState.IN_ORDER;
    await tx.update(Amendment, { id: amendmentId }, { state: amendment.state });
  }
  requireState(amendment, AmendmentState.IN_ORDER, "It must be IN_ORDER to be put to the vote.");
  await requireNoAmendmentUnderVote(tx, recommendation);
  await requireApplicable(tx, recommendation, amendment);
  const warnings = await warningsFor(tx, recommendation, amendment);
  await tx.update(Amendment, { id: amendmentId }, { state: AmendmentState.PUT_TO_VOTE });
  return { amendment: await tx.findOneByOrFail(Amendment, { id: amendmentId }), warnings };
}

/**
 * Called when a ballot ends without a decision: PUT_TO_VOTE → IN_ORDER. Does nothing in other states, because it must
 * always be possible to end a ballot.
 */
export async function returnFromVote(tx: EntityManager, amendmentId: string): Promise<Amendment> {
  const { amendment } = await lockRecommendation(tx, amendmentId);
  if (amendment.state !== AmendmentState.PUT_TO_VOTE) return amendment;
  await tx.update(Amendment, { id: amendmentId }, { state: AmendmentState.IN_ORDER });
  return tx.findOneByOrFail(Amendment, { id: amendmentId });
}

/** Called when a ballot is annulled. Like `reopenAmendment()`, but also takes an adopted amendment out of the text. */
export async function reverseDecision(tx: Transaction, amendmentId: string): Promise<void> {
  const { amendment, recommendation } = await lockRecommendation(tx, amendmentId);
  if (amendment.state !== AmendmentState.ADOPTED) return reopenAmendment(tx, amendmentId);
  await requireTextNotVotedOn(tx, recommendation);
  await undoAdoptionOf(tx, recommendation, amendment);
}

/**
 * PUT_TO_VOTE or REJECTED → IN_ORDER, for another vote. Lapsed amendments to it stay lapsed. Throws `InvalidState` in
 * other states.
 */
export async function reopenAmendment(tx: Transaction, amendmentId: string): Promise<void> {
  const { amendment, recommendation } = await lockRecommendation(tx, amendmentId);
  const { state } = amendment;
  if (state === AmendmentState.IN_ORDER) return;
  if (state !== AmendmentState.PUT_TO_VOTE && state !== AmendmentState.REJECTED)
    refuseState(
      "AMENDMENT_STATE",
      amendment,
      `The amendment is ${state} and cannot be reopened. Propose another amendment instead.`,
    );
  await requireTextNotVotedOn(tx, recommendation);
  const isRejected = state === AmendmentState.REJECTED;
  if (isRejected && amendment.parentId !== null) await requireUnchangedParent(tx, amendment, amendment.parentId);
  const isMoved = isRejected && amendment.parentId === null;
  const columns = columnsFor(
    amendment,
    isMoved ? await moveToVersion(tx, recommendation, amendment) : allChangesOf(amendment),
  );
  const reopened = { state: AmendmentState.IN_ORDER, settledAt: null, baseVersion: recommendation.currentVersion };
  await tx.auditChange(AMENDMENT_CONTENT, amendmentId);
  await tx.update(Amendment, { id: amendmentId }, { ...reopened, ...columns });
  await dropPositionsWithoutSeat(tx, recommendation.id);
  if (isMoved) await deleteOutdatedTexts(tx, recommendation, [{ ...amendment, ...columns }]);
}

/**
 * Called when a ballot decides: PUT_TO_VOTE → ADOPTED, with a new version of the text, or REJECTED. Publishes
 * events about this amendment and those that lapse.
 */
export async function settleAmendment(tx: Transaction, amendmentId: string, isAdopted: boolean): Promise<void> {
  const { amendment, recommendation } = await lockRecommendation(tx, amendmentId);
  if (amendment.state !== AmendmentState.PUT_TO_VOTE) return;
  tx.publish(isAdopted ? AmendmentAdoptedEvent : AmendmentRejectedEvent, amendment.roundTableId, idsOf(amendment));
  if (isAdopted) return incorporate(tx, recommendation, amendment, "VOTE", null);
  await settle(tx, amendmentId, AmendmentState.REJECTED);
  await lapseSubAmendments(tx, amendment, "The amendment that it amends was rejected.");
}

/** Locks the recommendation's row, which also protects its amendments. The caller must have locked the round table. */
async function lockRecommendation(
  tx: EntityManager,
  amendmentId: string,
): Promise<{ amendment: Amendment; recommendation: Recommendation }> {
  const { recommendationId } = await tx.findOneByOrFail(Amendment, { id: amendmentId });
  const lock = { mode: "pessimistic_write" } as const;
  const recommendation = await tx.findOneOrFail(Recommendation, { where: { id: recommendationId }, lock });
  return { recommendation, amendment: await tx.findOneByOrFail(Amendment, { id: amendmentId }) };
}

function requireState(amendment: Amendment, wanted: AmendmentState, otherwise: string): void {
  const { state } = amendment;
  if (state !== wanted) refuseState("AMENDMENT_STATE", amendment, `The amendment is ${state}. ${otherwise}`);
}

async function warningsFor(tx: EntityManager, recommendation: Recommendation, chosen: Amendment): Promise<string[]> {
  const pending = await unsettledAmendments(tx, recommendation.id);
  const [first] = votingOrder(await readAmendedText(tx, recommendation), pending.flatMap(changesOf));
  const warnings: string[] = [];
  if (first && first.number !== chosen.number) warnings.push(`A.${first.number} comes first. ${first.reason}`);
  const contradictions = await readContradictions(tx, chosen);
  if (contradictions.length > 0) warnings.push(reasonFor(contradictions));
  return warnings;
}

/**
 * Moves the changes of a rejected amendment past everything that has been adopted or revised since, one by one. Throws
 * `InvalidState` if the paragraphs that it would change no longer exist.
 */
async function moveToVersion(
  tx: EntityManager,
  { id: recommendationId, currentVersion }: Recommendation,
  amendment: Amendment,
): Promise<readonly AmendmentChange[]> {
  const inText = (await tx.findBy(Amendment, { recommendationId, parentId: IsNull() })).filter((one) =>
    isInText(one.state),
  );
  let changes: readonly AmendmentChange[] = allChangesOf(amendment);
  let before = await readAmendedText(tx, { id: recommendationId, currentVersion: amendment.baseVersion });
  for (let version = amendment.baseVersion; version < currentVersion; version += 1) {
    const after = await readAmendedText(tx, { id: recommendationId, currentVersion: version + 1 });
    const adopted = inText.filter(({ baseVersion }) => baseVersion === version).flatMap(changesOf);
    // Amendments that were adopted before edits were stored have none.
    const hasEdits = adopted.length > 0 && adopted.every(({ kind, edits }) => kind !== AmendmentKind.REPLACE || edits);
    const outcomes = hasEdits
      ? outcomesOfAdoption(before, changes, adopted)
      : outcomesOfRevision(before, after, changes, "RENUMBERED");
    const outcome = outcomes.get(amendment.number);
    if (outcome?.changes === null)
      refuseState("TEXT_CHANGED", amendment, `The amendment cannot be reopened. ${outcome.reason}`);
    changes = outcome?.changes ?? changes;
    before = after;
  }
  return changes;
}

/** Throws `InvalidState` if the amendment that a rejected one would change is settled or has changed since. */
async function requireUnchangedParent(tx: EntityManager, sub: Amendment, parentId: string): Promise<void> {
  const parent = await tx.findOneByOrFail(Amendment, { id: parentId });
  const adopted = await tx.findBy(Amendment, {
    parentId,
    state: In([AmendmentState.ADOPTED, AmendmentState.ACCEPTED_BY_SPONSORS]),
    settledAt: MoreThan(sub.settledAt!),
  });
  if (isUnsettled(parent.state) && parent.baseVersion === sub.baseVersion && adopted.length === 0) return;
  refuseState("TEXT_CHANGED", sub, "The text that this amendment would change no longer exists.");
}
