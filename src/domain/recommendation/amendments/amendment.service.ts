import { type EntityManager, In } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { NoticeKind } from "../../notices/notice.entity.js";
import { notifyDelegations } from "../../notices/notify-about-corrections.js";
import { refuseInput, refuseState, refuseViewer } from "../../refusals.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { isChairsText } from "../chairs-text.js";
import { sponsorsOf } from "../sponsorship.service.js";
import { hadOnlyUndoneAgreements } from "../undone-agreements.js";
import { maySpeakForDelegation, viewerRoleOf } from "../../round-table/admission.policy.js";
import { requireChair, requireNotOver, requireOpen } from "../../round-table/access.js";
import { requireSeenAmendment } from "./amendment-guards.js";
import {
  AmendmentAcceptedEvent,
  AmendmentDisownedEvent,
  AmendmentRuledEvent,
  AmendmentWithdrawnEvent,
  idsOf,
} from "./amendment.events.js";
import type {
  AcceptAmendmentInput,
  RuleOnAlternativesInput,
  RuleOnAmendmentInput,
  WithdrawAmendmentInput,
} from "./amendment.inputs.js";
import { AmendmentWithdrawal } from "./amendment-withdrawal.entity.js";
import { handOverOpposition } from "./positions/stored-positions.js";
import { requireApplicable } from "./adoption/require-applicable.js";
import { incorporate, lapseSubAmendments, readContradictions, settle } from "./adoption/settle-amendments.js";
import { lockAmendment, type LockedAmendment } from "./lock-amendment.js";
import { Amendment, AmendmentAcceptance, DisownedAmendment } from "./amendment.entity.js";
import { isUnsettled, isWithdrawable } from "./amendment.rules.js";
import { AmendmentState, type ContradictionRuling } from "./amendment.enums.js";
import { requireAmendable, requireNoAmendmentUnderVote } from "./proposing/amendment-checks.js";
import { ruleOnAlternatives, ruleOnContradiction } from "./chair-rulings.js";

export const MAX_REASON_LENGTH = 500;

/** Handles amendments without a vote: the ruling of the chair, acceptance by the sponsors, withdrawal. */
export class AmendmentService {
  constructor(private readonly transactions: Transactions) {}

  /** Records whether an amendment is in order. */
  async rule(viewer: Viewer, input: RuleOnAmendmentInput): Promise<Amendment> {
    const { amendmentId, isInOrder, reason } = input;
    const rulingReason = reason == null ? null : requireText("reason", reason, MAX_REASON_LENGTH);
    return this.withLockedAmendment(viewer, amendmentId, async (tx, { access, recommendation, amendment }) => {
      requireChair(access.admission, "Ruling on an amendment");
      requireNotOver(access.roundTable);
      // A ruling can end the amendments to this amendment, and one of them may be put to the vote.
      await requireNoAmendmentUnderVote(tx, recommendation);
      if (!isInOrder && rulingReason === null)
        refuseInput("VALUE_MISSING", "reason", "Give the reason why the amendment is not in order.");
      // An agreement rules that the amendment is in order, and its undoing gives this choice back.
      const mayRuleAgain =
        amendment.state === AmendmentState.IN_ORDER &&
        (input.replacesRuling || (await hadOnlyUndoneAgreements(tx, recommendation.id, amendment.id)));
      if (!mayRuleAgain) requireState(amendment, AmendmentState.PROPOSED, "The chair can rule on it only once.");
      tx.publish(AmendmentRuledEvent, amendment.roundTableId, {
        ...idsOf(amendment),
        inOrder: isInOrder,
        grounds: rulingReason,
      });
      if (isInOrder) {
        await tx.update(Amendment, { id: amendment.id }, { state: AmendmentState.IN_ORDER, reason: rulingReason });
        return;
      }
      await settle(tx, amendment.id, AmendmentState.OUT_OF_ORDER, rulingReason);
      await lapseSubAmendments(tx, amendment, "The amendment that it amends is not in order.");
    });
  }

  /** Decides what happens to an amendment that adopted ones contradict. */
  async ruleOnContradiction(
    viewer: Viewer,
    { amendmentId, ruling }: { readonly amendmentId: string; readonly ruling: ContradictionRuling },
  ): Promise<Amendment> {
    return this.withLockedAmendment(viewer, amendmentId, async (tx, { access, recommendation, amendment }) => {
      requireChair(access.admission, "Ruling on an amendment");
      requireNotOver(access.roundTable);
      await requireNoAmendmentUnderVote(tx, recommendation);
      await ruleOnContradiction(tx, recommendation, amendment, ruling);
    });
  }

  /** Records whether two amendments are alternatives. Safe to repeat. */
  async ruleOnAlternatives(viewer: Viewer, input: RuleOnAlternativesInput): Promise<Amendment> {
    const alternativeId = requireId(input.alternativeId);
    return this.withLockedAmendment(viewer, input.amendmentId, async (tx, { access, recommendation, amendment }) => {
      requireChair(access.admission, "Ruling on an amendment");
      requireNotOver(access.roundTable);
      const other = await tx.findOneBy(Amendment, { id: alternativeId, recommendationId: recommendation.id });
      if (!other) return refuse(new NotFound());
      await requireNoAmendmentUnderVote(tx, recommendation);
      await ruleOnAlternatives(tx, recommendation, [amendment, other], input.areAlternatives);
    });
  }

  /**
   * Records that a delegation accepts an amendment. When all acceptors have accepted it, it becomes part of the text. A
   * sponsor that proposed the amendment counts as having accepted it. Safe to repeat. A repeated call can also complete
   * the acceptance, if the last sponsor that had not accepted has withdrawn its sponsorship.
   */
  async accept(viewer: Viewer, input: AcceptAmendmentInput): Promise<Amendment> {
    return this.withLockedAmendment(viewer, input.amendmentId, async (tx, { access, recommendation, amendment }) => {
      const acceptors = await this.acceptors(tx, amendment);
      const { admission, roundTable } = access;
      const own = admission.seat?.delegationId;
      if (!maySpeakForDelegation(admission) || !own || !acceptors.includes(own))
        return refuseViewer("SPONSORS_ONLY", "Only the sponsors of the amended text can accept an amendment.");
      if (amendment.state === AmendmentState.ACCEPTED_BY_SPONSORS) return;
      // A chair's text has sponsors only if it was merged with their texts.
      if (amendment.parentId === null && (await isChairsText(tx, recommendation)))
        refuseState("CHAIRS_TEXT", recommendation, "The round table decides on amendments to a chair's text.");
      requireOpen(roundTable);
      requireState(
        amendment,
        AmendmentState.IN_ORDER,
        "Sponsors can accept it only while it is IN_ORDER. The chair uses ruleOnAmendment.",
      );
      await requireAmendable(tx, recommendation);
      await requireNoSubAmendments(tx, amendment);
      await requireApplicable(tx, recommendation, amendment);
      if ((await readContradictions(tx, amendment)).length > 0)
        refuseState(
          "AMENDMENT_CONTRADICTED",
          amendment,
          "An adopted amendment contradicts this one. The chair decides first.",
        );
      await requireSeenAmendment(tx, recommendation, amendment, input);
      const added: unknown[] = await tx.query(
        "INSERT INTO amendment_acceptance (amendment_id, delegation_id, accepted_by_id) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING delegation_id",
        [amendment.id, own, admission.participationId],
      );
      const accepted = new Set((await acceptancesOf(tx, amendment.id)).map(({ delegationId }) => delegationId));
      const complete = acceptors.every((one) => accepted.has(one) || one === amendment.proposedById);
      if (added.length === 0 && !complete) return;
      tx.publish(AmendmentAcceptedEvent, amendment.roundTableId, { ...idsOf(amendment), delegationId: own, complete });
      if (complete) await incorporate(tx, recommendation, amendment, "ACCEPTANCE", admission.participationId);
    });
  }

  /** Withdraws an amendment that has not been put to the vote, and ends the amendments to it. Safe to repeat. */
  async withdraw(viewer: Viewer, { amendmentId, onBehalfOfId }: WithdrawAmendmentInput): Promise<Amendment> {
    return this.withLockedAmendment(viewer, amendmentId, async (tx, { access, recommendation, amendment }) => {
      const { admission } = access;
      const isOwn = maySpeakForDelegation(admission) && admission.seat!.delegationId === amendment.proposedById;
      const isChairs = await isChairsText(tx, amendment);
      const isSaidAloud = !isOwn && !isChairs && onBehalfOfId?.toLowerCase() === amendment.proposedById;
      const mayStaff = isChairs || isSaidAloud || (amendment.isEnteredByStaff && onBehalfOfId == null);
      if (!isOwn && !(mayStaff && viewerRoleOf(admission) === "STAFF"))
        refuseViewer("PROPOSER_ONLY", "Only the delegation that proposed the amendment may withdraw it.");
      if (amendment.state === AmendmentState.WITHDRAWN) return;
      requireNotOver(access.roundTable);
      await requireNoAmendmentUnderVote(tx, recommendation);
      if (!isWithdrawable(amendment.state))
        refuseState(
          "AMENDMENT_STATE",
          amendment,
          `The amendment is ${amendment.state} and can no longer be withdrawn.`,
        );
      await endByWithdrawal(tx, amendment);
      if (isSaidAloud) await recordWithdrawalByStaff(tx, amendment, admission.participationId);
    });
  }

  /** Records that the delegation did not propose what staff entered, and withdraws it if it is open. Safe to repeat. */
  async disown(viewer: Viewer, amendmentId: string): Promise<Amendment> {
    return this.withLockedAmendment(viewer, amendmentId, async (tx, { access, recommendation, amendment }) => {
      const { admission, roundTable } = access;
      if (!maySpeakForDelegation(admission) || admission.seat?.delegationId !== amendment.proposedById)
        refuseViewer("PROPOSER_ONLY", "Only the delegation for which the amendment was entered may disown it.");
      if (!amendment.isEnteredByStaff)
        refuseState("NOT_ENTERED_BY_STAFF", amendment, "The delegation sent this itself. Use withdrawAmendment.");
      if (await tx.existsBy(DisownedAmendment, { amendmentId: amendment.id })) return;
      requireNotOver(roundTable);
      if (isUnsettled(amendment.state)) await requireNoAmendmentUnderVote(tx, recommendation);
      await tx.insert(DisownedAmendment, { amendmentId: amendment.id });
      tx.publish(AmendmentDisownedEvent, roundTable.id, idsOf(amendment));
      if (isUnsettled(amendment.state)) await endByWithdrawal(tx, amendment);
    });
  }

  /**
   * Returns the delegations that must all accept an amendment: the sponsors of the recommendation or, for an amendment
   * to an amendment, the delegation that proposed the other one. A sponsor without a seat could never accept, and is left out.
   */
  private async acceptors(
    tx: EntityManager,
    { parentId, recommendationId, roundTableId }: Amendment,
  ): Promise<string[]> {
    if (parentId !== null) return [(await tx.findOneByOrFail(Amendment, { id: parentId })).proposedById];
    const sponsorIds = (await sponsorsOf(tx, recommendationId)).map(({ delegationId }) => delegationId);
    const seats = await tx.findBy(Seat, { roundTableId, delegationId: In(sponsorIds) });
    return seats.map(({ delegationId }) => delegationId);
  }

  /** Runs `work` with the recommendation locked, which also protects its amendments. */
  private async withLockedAmendment(
    viewer: Viewer,
    amendmentId: string,
    work: (tx: Transaction, locked: LockedAmendment) => Promise<void>,
  ): Promise<Amendment> {
    const id = requireId(amendmentId);
    return this.transactions.run(viewer, async (tx) => {
      await work(tx, await lockAmendment(tx, viewer, id));
      return tx.findOneByOrFail(Amendment, { id });
    });
  }
}

export async function endByWithdrawal(tx: Transaction, amendment: Amendment): Promise<void> {
  await handOverOpposition(tx, amendment.id);
  await settle(tx, amendment.id, AmendmentState.WITHDRAWN);
  tx.publish(AmendmentWithdrawnEvent, amendment.roundTableId, idsOf(amendment));
  await lapseSubAmendments(tx, amendment, "The amendment that it amends was withdrawn.");
}

async function recordWithdrawalByStaff(tx: Transaction, amendment: Amendment, withdrawnById: string): Promise<void> {
  const { id: amendmentId, roundTableId, proposedById } = amendment;
  await tx.insert(AmendmentWithdrawal, { amendmentId, withdrawnById });
  const notice = { kind: NoticeKind.CHANGED_BY_STAFF, roundTableId, amendmentId } as const;
  await notifyDelegations(tx, [proposedById], withdrawnById, notice);
}

function acceptancesOf(tx: EntityManager, amendmentId: string): Promise<AmendmentAcceptance[]> {
  return tx.findBy(AmendmentAcceptance, { amendmentId });
}

/** Throws `InvalidState` while there are open amendments to this amendment. They must be decided first. */
async function requireNoSubAmendments(tx: EntityManager, amendment: Amendment): Promise<void> {
  const subs = await tx.findBy(Amendment, { parentId: amendment.id });
  const pending = subs.filter(({ state }) => isUnsettled(state));
  if (pending.length > 0)
    refuseState(
      "AMENDMENTS_PENDING",
      amendment.state,
      "There are open amendments to this amendment. They must be decided or withdrawn first.",
      pending,
    );
}

function requireState(amendment: Amendment, wanted: AmendmentState, otherwise: string): void {
  const { state } = amendment;
  if (state !== wanted) refuseState("AMENDMENT_STATE", amendment, `The amendment is ${state}. ${otherwise}`);
}
