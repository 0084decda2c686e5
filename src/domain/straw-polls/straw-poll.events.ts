import { Ctx, Field, ID, Int } from "type-graphql";
import type { NoPayload, Payload } from "../../event-log/declared-event.js";
import type { Context } from "../../platform/graphql/context.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { actorForEveryone, actorForNobody } from "../round-table/actor.policy.js";
import { eventInterface, RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";
import { StrawPoll } from "./straw-poll.entity.js";
import { strawPollById } from "./straw-poll.loaders.js";

@eventInterface("An event about a straw poll.")
abstract class StrawPollEvent<More extends Payload = NoPayload> extends RoundTableEvent<
  { strawPollId: string; agendaItemId: string } & More
> {
  @Field(() => ID, { description: "The id of the straw poll." })
  strawPollId(): string {
    return this.payload.strawPollId;
  }

  @Field(() => StrawPoll, { description: "The straw poll in its current state." })
  strawPoll(@Ctx() context: Context): Promise<StrawPoll> {
    return this.load(context, strawPollById, this.payload.strawPollId);
  }
}

/** For the audit trail, `options` has the chair's own options as JSON. */
@roundTableEvent("STRAW_POLL_OPENED", actorForEveryone, "The chair has asked the room.", {
  freeText: ["question", "options"],
})
export class StrawPollOpenedEvent extends StrawPollEvent<{
  question: string | null;
  options: string | null;
  versionId: string | null;
  paragraphId: string | null;
}> {}

@roundTableEvent(
  "STRAW_POLL_ANSWERED",
  actorForNobody,
  "A delegation has answered a straw poll, or has changed its answer.",
)
export class StrawPollAnsweredEvent extends StrawPollEvent<{ delegationId: string; option: number }> {
  @Field(() => Delegation, { description: "The delegation." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }

  @Field(() => Int, { description: "The number of the option that it chose, starting at 1." })
  get option(): number {
    return this.payload.option;
  }
}

@roundTableEvent(
  "STRAW_POLL_ANSWER_WITHDRAWN",
  actorForNobody,
  "An answer to the open straw poll no longer counts: the delegation has lost its seat, `changeCountry` has left it empty, or staff have taken back what they entered.",
)
export class StrawPollAnswerWithdrawnEvent extends StrawPollEvent<{ delegationId: string }> {
  @Field(() => Delegation, { description: "The delegation." })
  delegation(@Ctx() context: Context): Promise<Delegation> {
    return this.load(context, delegationById, this.payload.delegationId);
  }
}

@roundTableEvent("STRAW_POLL_CLOSED", actorForEveryone, "A straw poll takes no more answers.")
export class StrawPollClosedEvent extends StrawPollEvent {}

/** For the audit trail, `options` has the chair's own options as JSON. */
@roundTableEvent("STRAW_POLL_CORRECTED", actorForEveryone, "The spelling of a closed straw poll was corrected.", {
  freeText: ["question", "options"],
})
export class StrawPollCorrectedEvent extends StrawPollEvent<{ question: string; options: string | null }> {}

@roundTableEvent("STRAW_POLL_DISCARDED", actorForEveryone, "A straw poll and its answers no longer count.")
export class StrawPollDiscardedEvent extends StrawPollEvent {}
