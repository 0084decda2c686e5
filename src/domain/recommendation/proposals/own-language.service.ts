import { type EntityManager, Not } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Conference } from "../../conference/conference.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { QUOTAS, RATES } from "../../quotas.rules.js";
import { refuseInput, refuseViewer, requireRoom } from "../../refusals.js";
import { requireVersion } from "../../require-seen.js";
import { lockRow, requireNotOver, requireOpen, type RoundTableAccess } from "../../round-table/access.js";
import { requireActingDelegation } from "../../round-table/acting-delegation.js";
import { maySpeakForDelegation, viewerRoleOf } from "../../round-table/admission.policy.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { requireAmendable } from "../amendments/proposing/amendment-checks.js";
import { requireRoomForAmendment } from "../amendments/proposing/amendment-limits.js";
import { MAX_REASON_LENGTH } from "../amendments/amendment.service.js";
import { Recommendation } from "../recommendation.entity.js";
import { readCurrentText } from "../versions/text-versions.js";
import { endProposal, requireWaiting } from "./end-proposals.js";
import { requireProposal, requireStart } from "./proposal-input.js";
import { PROPOSAL_ROWS } from "./proposal.audit.js";
import { Proposal } from "./proposal.entity.js";
import { ProposalState } from "./proposal.enums.js";
import { ProposalMadeEvent } from "./proposal.events.js";
import type { DeclineProposalInput, ProposeInOwnLanguageInput } from "./proposal.inputs.js";

const { WAITING, WORDED, WITHDRAWN, DECLINED } = ProposalState;

/** Lets delegations propose changes in their own language. The translation desk makes amendments of them. */
export class OwnLanguageService {
  constructor(private readonly transactions: Transactions) {}

  propose(viewer: Viewer, input: ProposeInOwnLanguageInput): Promise<Proposal> {
    const recommendationId = requireId(input.recommendationId);
    return this.transactions.run(viewer, async (tx) => {
      const {
        row: recommendation,
        roundTable,
        admission,
      } = await lockRow(tx, viewer, Recommendation, recommendationId);
      const requested = requireProposal(input);
      const { delegationId } = await requireActingDelegation(tx, admission, null, "propose amendments");
      requireOpen(roundTable);
      await requireAmendable(tx, recommendation);
      requireVersion(input.expectedVersion, recommendation.currentVersion);
      await limitRate(tx, admission, "drafting", RATES.drafting);
      const text = await readCurrentText(tx, recommendation);
      const { workingLanguages } = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
      if (!workingLanguages.includes(input.locale) || input.locale === text.version.originalLocale)
        refuseInput(
          "NOT_WORKING_LANGUAGE",
          "locale",
          "This must be a working language other than that of the text. For that one, use proposeAmendment.",
        );
      const start = await requireStart(tx, text, requested);
      await requireRoomForProposal(tx, recommendationId, delegationId);
      await requireRoomForAmendment(tx, recommendation, delegationId, { columns: requested, changes: [] });

      const id = uuidv7();
      await tx.insert(Proposal, {
        ...requested,
        ...start,
        id,
        recommendationId,
        roundTableId: roundTable.id,
        state: WAITING,
        proposedById: delegationId,
        submittedById: admission.participationId,
      });
      await tx.audit(PROPOSAL_ROWS, { id });
      tx.publish(ProposalMadeEvent, roundTable.id, { proposalId: id, recommendationId });
      return tx.findOneByOrFail(Proposal, { id });
    });
  }

  /** Safe to repeat. */
  withdraw(viewer: Viewer, proposalId: string): Promise<Proposal> {
    return this.withLockedProposal(viewer, proposalId, async (tx, { admission, roundTable }, proposal) => {
      if (!maySpeakForDelegation(admission) || admission.seat?.delegationId !== proposal.proposedById)
        refuseViewer("PROPOSER_ONLY", "Only the delegation that made the proposal may withdraw it.");
      if (proposal.state === WITHDRAWN) return;
      requireNotOver(roundTable);
      requireWaiting(proposal);
      await endProposal(tx, proposal, { state: WITHDRAWN });
    });
  }

  /** Safe to repeat. */
  decline(viewer: Viewer, input: DeclineProposalInput): Promise<Proposal> {
    return this.withLockedProposal(viewer, input.proposalId, async (tx, { admission, roundTable }, proposal) => {
      if (viewerRoleOf(admission) !== "STAFF")
        refuseViewer("STAFF_ONLY", "Only the staff of the round table can decline a proposal.");
      const reason = input.reason == null ? null : requireText("reason", input.reason, MAX_REASON_LENGTH);
      if (proposal.state === DECLINED) return;
      requireNotOver(roundTable);
      requireWaiting(proposal);
      await endProposal(tx, proposal, { state: DECLINED, reason });
    });
  }

  private withLockedProposal(
    viewer: Viewer,
    proposalId: string,
    work: (tx: Transaction, access: RoundTableAccess, proposal: Proposal) => Promise<void>,
  ): Promise<Proposal> {
    const id = requireId(proposalId);
    return this.transactions.run(viewer, async (tx) => {
      const { recommendationId } = (await tx.findOneBy(Proposal, { id })) ?? refuse(new NotFound());
      const access = await lockRow(tx, viewer, Recommendation, recommendationId);
      await work(tx, access, await tx.findOneByOrFail(Proposal, { id }));
      return tx.findOneByOrFail(Proposal, { id });
    });
  }
}

/** A proposal that was worded counts as an amendment instead. */
async function requireRoomForProposal(
  tx: EntityManager,
  recommendationId: string,
  proposedById: string,
): Promise<void> {
  requireRoom(
    "QUOTA_REACHED",
    await tx.countBy(Proposal, { recommendationId, proposedById, state: Not(WORDED) }),
    QUOTAS.proposalsOfDelegation,
    "A delegation can have {quota} proposals to one text, besides those that became amendments.",
  );
  requireRoom(
    "QUOTA_REACHED",
    await tx.countBy(Proposal, { recommendationId, state: WAITING }),
    QUOTAS.waitingProposals,
    "{quota} proposals to this text wait already. The translation desk must word some first.",
  );
}
