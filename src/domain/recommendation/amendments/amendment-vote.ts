import { type EntityManager, In, IsNull, MoreThan } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { refuseState } from "../../refusals.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { Recommendation } from "../recommendation.entity.js";
import { readCurrentText } from "../text-versions.js";
import { AmendmentAdoptedEvent, AmendmentRejectedEvent, AmendmentRuledEvent, idsOf } from "./amendment.events.js";
import {
  changeOf,
  incorporate,
  lapseSubAmendments,
  readContradictions,
  settle,
  unsettledAmendments,
} from "./settle-amendments.js";
import { requireNoAmendmentUnderVote, requireTextNotVotedOn } from "./amendment-checks.js";
import type { AmendmentChange } from "./apply-amendment.rules.js";
import { consequences, consequencesOfRevision } from "./consequences.rules.js";
import { reasonFor } from "./contradictions.rules.js";
import { Amendment } from "./amendment.entity.js";
import { isInText, isUnsettled } from "./amendment.rules.js";
import { AmendmentKind, AmendmentState } from "./amendment.enums.js";
import { deleteOutdatedTexts } from "./merge-translations.js";
import { votingOrder } from "./voting-order.rules.js";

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

/**
 * Called when a ballot is annulled: PUT_TO_VOTE or REJECTED → IN_ORDER. Lapsed amendments to it stay lapsed. Throws
 * `InvalidState` if the amendment is already part of the text. Only another amendment can undo that.
 */
export async function reopenAmendment(tx: EntityManager, amendmentId: string): Promise<void> {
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
  const { edits, text, place } = isRejected
    ? await adaptToCurrentText(tx, recommendation, amendment)
    : changeOf(amendment);
  await tx.update(
    Amendment,
    { id: amendmentId },
    {
      state: AmendmentState.IN_ORDER,
      settledAt: null,
      baseVersion: recommendation.currentVersion,
      edits,
      amendedText: text === amendment.text ? null : text,
      place: place && [...place],
    },
  );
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
  const { paragraphs } = await readCurrentText(tx, recommendation);
  const [first] = votingOrder(paragraphs, pending.map(changeOf));
  const warnings: string[] = [];
  if (first && first.id !== chosen.id)
    warnings.push(`A.${pending.find(({ id }) => id === first.id)!.number} comes first. ${first.reason}`);
  const contradictions = await readContradictions(tx, chosen);
  if (contradictions.length > 0) warnings.push(reasonFor(contradictions));
  return warnings;
}

/**
 * Returns what a rejected amendment changes in the current text. Throws `InvalidState` if the paragraph or the amendment
 * that it would change no longer exists.
 */
async function adaptToCurrentText(
  tx: EntityManager,
  recommendation: Recommendation,
  amendment: Amendment,
): Promise<AmendmentChange> {
  const change = changeOf(amendment);
  if (amendment.parentId !== null) {
    await requireUnchangedParent(tx, amendment, amendment.parentId);
    return change;
  }
  const adapted = await moveToVersion(tx, recommendation, amendment);
  await deleteOutdatedTexts(tx, recommendation, change);
  return adapted;
}

/** Moves the changes of a rejected amendment past everything that has been adopted or revised since, one by one. */
async function moveToVersion(
  tx: EntityManager,
  { id: recommendationId, currentVersion }: Recommendation,
  amendment: Amendment,
): Promise<AmendmentChange> {
  const textOf = async (number: number): Promise<readonly Paragraph[]> =>
    (await readCurrentText(tx, { id: recommendationId, currentVersion: number })).paragraphs;
  const inText = (await tx.findBy(Amendment, { recommendationId, parentId: IsNull() })).filter((one) =>
    isInText(one.state),
  );
  let change = changeOf(amendment);
  let before = await textOf(amendment.baseVersion);
  for (let version = amendment.baseVersion; version < currentVersion; version += 1) {
    const after = await textOf(version + 1);
    const adopted = inText.find(({ baseVersion }) => baseVersion === version);
    // Amendments that were adopted before edits were stored have none.
    const hasEdits = adopted && (adopted.kind !== AmendmentKind.REPLACE || adopted.edits !== null);
    const effects = hasEdits
      ? consequences(before, [change], changeOf(adopted))
      : consequencesOfRevision(before, after, [change]);
    const consequence = effects.get(change.id);
    if (consequence?.change === null)
      refuseState("TEXT_CHANGED", amendment, `The amendment cannot be reopened. ${consequence.reason}`);
    change = consequence?.change ?? change;
    before = after;
  }
  return change;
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
