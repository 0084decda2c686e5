import { Ctx, Field } from "type-graphql";
import type { NoPayload, Payload } from "../../../event-log/declared-event.js";
import type { Context } from "../../../platform/graphql/context.js";
import { actorForEveryone } from "../../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../../round-table/round-table-event.js";
import { Proposal } from "./proposal.entity.js";
import { ProposalState } from "./proposal.enums.js";
import { proposalById } from "./proposal.loaders.js";

@eventInterface("An event about a change that a delegation has proposed in its own language.")
abstract class ProposalEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { proposalId: string; recommendationId: string } & More
> {
  @Field(() => Proposal, { description: "The proposal in its current state." })
  proposal(@Ctx() context: Context): Promise<Proposal> {
    return this.load(context, proposalById, this.payload.proposalId);
  }
}

@roundTableEvent("PROPOSAL_MADE", actorForEveryone, "A proposal waits at the translation desk for its wording.")
export class ProposalMadeEvent extends ProposalEvent {}

@roundTableEvent(
  "PROPOSAL_ENDED",
  actorForEveryone,
  "A proposal waits no longer. If it was worded, the event of its amendment comes before this one.",
)
export class ProposalEndedEvent extends ProposalEvent<{ state: ProposalState }> {
  @Field(() => ProposalState, { description: "What has become of it." })
  proposalState(): ProposalState {
    return this.payload.state;
  }
}
