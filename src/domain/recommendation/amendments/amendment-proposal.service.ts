import type { EntityManager } from "typeorm";
import type { Transactions } from "../../../event-log/transactions.js";
import { requireId, requireIdempotencyKey } from "../../../platform/graphql/input.js";
import { NotFound, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Conference } from "../../conference/conference.entity.js";
import { RuleSet } from "../../conference/rule-set.entity.js";
import { claimIdempotencyKey } from "../../identity/idempotency.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { notifyAboutAmendment } from "../../notices/notify.js";
import { QUOTAS, RATES } from "../../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer, requireRoom } from "../../refusals.js";
import { MAX_PARAGRAPHS, type Paragraph } from "../paragraphs.rules.js";
import type { Place } from "../place.rules.js";
import { Recommendation } from "../recommendation.entity.js";
import { readCurrentText } from "../text-versions.js";
import { maySpeakForDelegation } from "../../round-table/admission.policy.js";
import { lockRow, requireOpen } from "../../round-table/access.js";
import { limitRate } from "../../round-table/limit-rate.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { AmendmentProposedEvent, idsOf } from "./amendment.events.js";
import type { ProposeAmendmentInput } from "./amendment.mutations.js";
import {
  type AmendmentChange,
  applyChange,
  isSameOrder,
  lapseReasonIn,
  MAX_AMENDED_CHARACTERS,
  placeAfter,
  proposedEdits,
} from "./apply-amendment.rules.js";
import { changeOf, unsettledAmendments } from "./settle-amendments.js";
import { idempotentInput, type RequestedAmendment, requireAmendment } from "./amendment-input.js";
import { Amendment } from "./amendment.entity.js";
import { isWithdrawable } from "./amendment.rules.js";
import { AmendmentKind, AmendmentState } from "./amendment.enums.js";
import { requireAmendable } from "./amendment-checks.js";
import { AMENDMENT_ROWS } from "./amendment.audit.js";
import { applyEdits } from "./word-edits.rules.js";

export class AmendmentProposalService {
  constructor(private readonly transactions: Transactions) {}

  /** Proposes an amendment. The round table must be open. */
  async propose(viewer: Viewer, input: ProposeAmendmentInput): Promise<Amendment> {
    const recommendationId = requireId(input.recommendationId);
    const key = requireIdempotencyKey(input.idempotencyKey);
    return this.transactions.run(viewer, async (tx) => {
      const { row: recommendation, ...access } = await lockRow(tx, viewer, Recommendation, recommendationId);
      const { roundTable, admission } = access;
      if (input.parentId != null) await requireParentExists(tx, recommendationId, requireId(input.parentId));
      // Checked only after locking: a viewer who is not admitted must always get `NotFound`.
      const requested = requireAmendment(input);
      const id = uuidv7();
      const hashedInput = idempotentInput(recommendationId, input.expectedVersion, requested);
      const earlierId = await claimIdempotencyKey(tx, viewer, "proposeAmendment", key, hashedInput, id);
      if (earlierId) return tx.findOneByOrFail(Amendment, { id: earlierId });
      if (!maySpeakForDelegation(admission))
        refuseViewer("DELEGATIONS_ONLY", "Only delegations seated at this round table can propose amendments.");
      requireOpen(roundTable);
      await requireAmendable(tx, recommendation);
      if (recommendation.currentVersion !== input.expectedVersion)
        refuse(new StaleVersion(recommendation.currentVersion));
      const number = await nextNumber(tx, recommendation, admission.seat!.delegationId);
      await limitRate(tx, admission, "drafting", RATES.drafting);
      const change = await this.checkAgainstText(tx, roundTable, recommendation, { id, number, ...requested });
      await requireRoomForWords(tx, recommendationId, admission.seat!.delegationId, requested.text);
      await tx.insert(Amendment, {
        id,
        recommendationId,
        roundTableId: roundTable.id,
        number,
        baseVersion: recommendation.currentVersion,
        ...requested,
        place: change.place && [...change.place],
        state: AmendmentState.PROPOSED,
        edits: change.edits,
        amendedText: change.text === requested.text ? null : change.text,
        proposedById: admission.seat!.delegationId,
        submittedById: admission.participationId,
      });
      await tx.audit(AMENDMENT_ROWS, { id });
      const amendment = await tx.findOneByOrFail(Amendment, { id });
      await notifyAboutAmendment(tx, amendment);
      tx.publish(AmendmentProposedEvent, amendment.roundTableId, idsOf(amendment));
      return amendment;
    });
  }

  /**
   * Checks an amendment against the current text and the open amendments. Returns the change that it makes: its place or
   * the phrases that it replaces.
   */
  private async checkAgainstText(
    tx: EntityManager,
    roundTable: RoundTable,
    recommendation: Recommendation,
    requested: RequestedAmendment & { readonly id: string; readonly number: number },
  ): Promise<AmendmentChange> {
    const { paragraphs } = await readCurrentText(tx, recommendation);
    const pending = await unsettledAmendments(tx, recommendation.id);
    requireWithinLimits(paragraphs, pending, requested);
    const change: AmendmentChange = { ...requested, place: null, edits: null, alternatives: [] };
    if (requested.parentId !== null) {
      await requireSubAmendments(tx, roundTable);
      const parent = requireParent(pending, requested.parentId);
      return withEdits(parent.text!, change, parent, pending);
    }
    const placed = { ...change, place: placeOf(paragraphs, requested) };
    const obsolete = lapseReasonIn(paragraphs, placed, paragraphs);
    if (obsolete !== null) refuseInput("NO_CHANGE", requested.text === null ? "paragraphId" : "text", obsolete);
    if (requested.kind === AmendmentKind.MOVE && isSameOrder(paragraphs, applyChange(paragraphs, placed)))
      refuseInput("NO_CHANGE", "afterParagraphId", "The paragraph is there already.");
    if (requested.kind !== AmendmentKind.REPLACE) return placed;
    return withEdits(paragraphs.find(({ id }) => id === requested.paragraphId)!.text, placed, null, pending);
  }
}

/** Returns a REPLACE with the phrases that it changes in the text `before`. Throws `InvalidInput` if there are none. */
function withEdits(
  before: string,
  change: AmendmentChange,
  parent: AmendmentChange | null,
  pending: readonly Amendment[],
): AmendmentChange {
  const isOnSameText = ({ parentId, paragraphId }: Amendment): boolean =>
    parentId === change.parentId && paragraphId === change.paragraphId;
  const others = pending.filter(isOnSameText).map(changeOf);
  const edits = proposedEdits(before, change.text!, { number: change.number, parent }, others);
  if (edits.length === 0) refuseInput("NO_CHANGE", "text", "The amendment changes no words.");
  return { ...change, edits, text: applyEdits(before, edits) };
}

/** Returns the number of the delegation's new amendment, or refuses if a quota is used up. Settled amendments count too. */
async function nextNumber(tx: EntityManager, { id, state }: Recommendation, delegationId: string): Promise<number> {
  const [row]: { last: number; own: number }[] = await tx.query(
    `SELECT coalesce(max(number), 0)::int AS last, (count(*) FILTER (WHERE proposed_by_id = $2))::int AS own
     FROM amendment WHERE recommendation_id = $1`,
    [id, delegationId],
  );
  if (row!.last >= QUOTAS.amendmentsToText)
    refuseState(
      "TOO_MANY_AMENDMENTS",
      state,
      `The recommendation has ${QUOTAS.amendmentsToText} amendments. No more can be proposed.`,
      [{ id }],
    );
  const message = "A delegation can propose {quota} amendments to one text.";
  requireRoom("TOO_MANY_OWN_AMENDMENTS", row!.own, QUOTAS.amendmentsOfDelegation, message);
  return row!.last + 1;
}

async function requireRoomForWords(
  tx: EntityManager,
  recommendationId: string,
  delegationId: string,
  text: string | null,
): Promise<void> {
  if (text === null) return;
  const [row]: { length: number }[] = await tx.query(
    "SELECT (coalesce(sum(length(text)), 0) + length($3))::int AS length FROM amendment WHERE recommendation_id = $1 AND proposed_by_id = $2",
    [recommendationId, delegationId, text],
  );
  const message = "The amendments of a delegation to one text can have {quota} characters together, with settled ones.";
  requireRoom("TOO_MANY_OWN_AMENDMENTS", row!.length - 1, QUOTAS.amendmentCharactersOfDelegation, message);
}

/** Throws `NotFound` if the amendment to amend does not belong to this recommendation. */
async function requireParentExists(tx: EntityManager, recommendationId: string, id: string): Promise<void> {
  const found = await tx.findOneBy(Amendment, { id, recommendationId });
  if (!found) refuse(new NotFound());
}

/** Counts all open amendments, so that adopting them can never exceed the limits of a stored text. */
function requireWithinLimits(
  paragraphs: readonly Paragraph[],
  pending: readonly Amendment[],
  requested: RequestedAmendment,
): void {
  const adds = pending.filter(({ kind }) => kind === AmendmentKind.ADD).length;
  if (requested.kind === AmendmentKind.ADD && paragraphs.length + adds >= MAX_PARAGRAPHS)
    refuseInput(
      "VALUE_TOO_LONG",
      "kind",
      `With all open amendments, the text would have more than ${MAX_PARAGRAPHS} paragraphs.`,
    );
  const texts = [...paragraphs, ...pending.map(changeOf), requested].map(({ text }) => text?.length ?? 0);
  if (texts.reduce((sum, length) => sum + length, 0) > MAX_AMENDED_CHARACTERS)
    refuseInput(
      "VALUE_TOO_LONG",
      "text",
      `The text and its open amendments would have more than ${MAX_AMENDED_CHARACTERS} characters.`,
    );
}

async function requireSubAmendments(tx: EntityManager, roundTable: RoundTable): Promise<void> {
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
  if (!rules.texts.subAmendments)
    refuseInput(
      "SUB_AMENDMENTS_NOT_ALLOWED",
      "parentId",
      "The rules of this conference do not allow amendments to amendments.",
    );
}

/** Returns the amendment that is to be amended. Throws `InvalidInput` if this is not possible. */
function requireParent(pending: readonly Amendment[], parentId: string): AmendmentChange {
  const parent = pending.find(({ id }) => id === parentId);
  if (!parent || !isWithdrawable(parent.state))
    return refuseInput(
      "AMENDMENT_STATE",
      "parentId",
      "This amendment can no longer be amended: it is put to the vote or already settled.",
      parent && [parent],
    );
  if (parent.parentId !== null)
    refuseInput(
      "SUB_AMENDMENTS_NOT_ALLOWED",
      "parentId",
      "This amendment already amends another one. Only one level is possible.",
      [parent],
    );
  if (parent.text === null)
    refuseInput("AMENDMENT_HAS_NO_TEXT", "parentId", `A ${parent.kind} amendment has no text that could be amended.`, [
      parent,
    ]);
  return changeOf(parent);
}

function placeOf(
  paragraphs: readonly Paragraph[],
  requested: RequestedAmendment & { readonly number: number },
): Place | null {
  const { kind, paragraphId, afterParagraphId } = requested;
  const own = paragraphs.find(({ id }) => id === paragraphId);
  if (paragraphId !== null && !own)
    refuseInput("VALUE_UNKNOWN", "paragraphId", "The current version has no paragraph with this id.");
  if (kind !== AmendmentKind.ADD && kind !== AmendmentKind.MOVE) return null;
  const paragraphKind = requested.paragraphKind ?? own!.kind;
  const after = paragraphs.find(({ id }) => id === afterParagraphId);
  if (afterParagraphId !== null && (after?.kind !== paragraphKind || after.id === paragraphId))
    refuseInput(
      "VALUE_UNKNOWN",
      "afterParagraphId",
      "The current version has no other paragraph of that kind with this id.",
    );
  return placeAfter(paragraphs, paragraphKind, afterParagraphId, requested);
}
