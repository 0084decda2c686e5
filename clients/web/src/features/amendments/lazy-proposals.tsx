import { type ComponentProps, lazy, Suspense } from "react";
import type { ProposalFieldsFragment as WaitingProposal } from "../../api/generated/types.js";
import { withMessages } from "../../messages/messages.js";

const load = () => withMessages("proposals", import("./waiting-proposals.js"));
const LazyProposals = lazy(async () => ({ default: (await load()).WaitingProposals }));
const LazyOfText = lazy(async () => ({ default: (await load()).ProposalsOfText }));
const LazyWarning = lazy(async () => ({ default: (await load()).ProposalWarning }));

export const WaitingProposals = (props: ComponentProps<typeof LazyProposals>) => (
  <Suspense>{props.proposals.length > 0 && <LazyProposals {...props} />}</Suspense>
);

export const ProposalsOfText = (
  props: ComponentProps<typeof LazyOfText> & { readonly text: { readonly waitingProposals: readonly unknown[] } },
) => <Suspense>{props.text.waitingProposals.length > 0 && <LazyOfText {...props} />}</Suspense>;

export const ProposalWarning = (props: ComponentProps<typeof LazyWarning>) => (
  <Suspense>{props.count > 0 && <LazyWarning {...props} />}</Suspense>
);

/** Returns those that change a paragraph or add one after it. The id of the text stands for its title and its start. */
export function proposalsAt(
  { id, waitingProposals }: { readonly id: string; readonly waitingProposals: readonly WaitingProposal[] },
  paragraphId: string,
): WaitingProposal[] {
  return waitingProposals.filter((one) => (one.paragraphId ?? one.afterParagraphId ?? id) === paragraphId);
}
