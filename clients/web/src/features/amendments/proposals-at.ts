import type { ProposalFieldsFragment as WaitingProposal } from "../../api/generated/types.js";

/** Returns the proposals that change a paragraph or add one after it. The id of the text stands for its title and its start. */
export function proposalsAt(
  { id, waitingProposals }: { readonly id: string; readonly waitingProposals: readonly WaitingProposal[] },
  paragraphId: string,
): WaitingProposal[] {
  return waitingProposals.filter(
    (proposal) => (proposal.paragraphId ?? proposal.afterParagraphId ?? id) === paragraphId,
  );
}
