/** The caller must have locked the recommendation, or have the write lock of the round table. */
import type { EntityManager, FindOptionsWhere } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import type { ErrorReason } from "../../error-reason.enums.js";
import { NoticeKind } from "../../notices/notice.entity.js";
import { notifyDelegations } from "../../notices/notify-about-corrections.js";
import { refuseState } from "../../refusals.js";
import { forgetTranslations } from "../../translation/stored-translations.js";
import type { Paragraph } from "../paragraphs.rules.js";
import type { Recommendation } from "../recommendation.entity.js";
import { Proposal } from "./proposal.entity.js";
import { ProposalLapseCause, ProposalState } from "./proposal.enums.js";
import { ProposalEndedEvent } from "./proposal.events.js";

type End = Pick<Proposal, "state"> & Partial<Pick<Proposal, "lapseCause" | "reason" | "amendmentId">>;
type Selection = Pick<FindOptionsWhere<Proposal>, "recommendationId" | "roundTableId" | "proposedById">;

/** Takes a waiting proposal from the desk. Its delegation is told, unless it has acted itself or hears of the amendment. */
export async function endProposal(tx: Transaction, proposal: Proposal, end: End): Promise<void> {
  const { id: proposalId, recommendationId, roundTableId, proposedById } = proposal;
  const { state } = end;
  await tx.update(Proposal, { id: proposalId }, end);
  await forgetTranslations(tx, roundTableId, [proposalId]);
  if (state === ProposalState.DECLINED || state === ProposalState.LAPSED)
    await notifyDelegations(tx, [proposedById], null, { kind: NoticeKind.PROPOSAL_ENDED, roundTableId, proposalId });
  tx.publish(ProposalEndedEvent, roundTableId, { proposalId, recommendationId, state });
}

export function requireWaiting(proposal: Proposal): void {
  if (proposal.state !== ProposalState.WAITING)
    refuseState("PROPOSAL_ENDED", proposal, `The proposal is ${proposal.state} and waits no longer.`);
}

/** A change that was proposed in another language holds up what an amendment would. */
export async function requireNoWaitingProposal(
  tx: EntityManager,
  text: Recommendation,
  reason: ErrorReason,
): Promise<void> {
  const waiting = await readWaiting(tx, { recommendationId: text.id });
  if (waiting.length === 0) return;
  const message = `Changes to ${text.symbol} that were proposed in another language wait for their wording: ${waiting.length}. Word each with saveTranslation, or use declineProposal.`;
  refuseState(reason, text.state, message, waiting);
}

export async function lapseProposals(tx: Transaction, of: Selection, lapseCause: ProposalLapseCause): Promise<void> {
  for (const one of await readWaiting(tx, of)) await endProposal(tx, one, { state: ProposalState.LAPSED, lapseCause });
}

/** A proposal for a deleted paragraph lapses. One that adds a paragraph after it keeps its place in the text. */
export async function adaptProposals(
  tx: Transaction,
  recommendationId: string,
  before: readonly Paragraph[],
  after: readonly Paragraph[],
): Promise<void> {
  const kinds = new Map(after.map(({ id, kind }) => [id, kind]));
  for (const proposal of await readWaiting(tx, { recommendationId })) {
    const { id, paragraphId, afterParagraphId, paragraphKind } = proposal;
    if (paragraphId !== null && paragraphId !== recommendationId && !kinds.has(paragraphId))
      await endProposal(tx, proposal, {
        state: ProposalState.LAPSED,
        lapseCause: ProposalLapseCause.PARAGRAPH_DELETED,
      });
    if (afterParagraphId === null || kinds.get(afterParagraphId) === paragraphKind) continue;
    const index = before.findIndex((one) => one.id === afterParagraphId);
    const previous = before.slice(0, index).findLast((one) => kinds.get(one.id) === paragraphKind);
    await tx.update(Proposal, { id }, { afterParagraphId: previous?.id ?? null });
  }
}

function readWaiting(tx: EntityManager, of: Selection): Promise<Proposal[]> {
  return tx.find(Proposal, { where: { ...of, state: ProposalState.WAITING }, order: { id: "ASC" } });
}
