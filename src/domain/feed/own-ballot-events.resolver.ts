import { Args, ArgsType, Ctx, Field, ID, Resolver, Root, Subscription } from "type-graphql";
import { kindOf } from "../../event-log/declared-event.js";
import type { LiveEvent } from "../../event-log/live-event.js";
import type { EventFilter, LiveSource } from "../../event-log/subscription.types.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { BallotEvent, VoteCastEvent, VoteChangedEvent } from "../ballot/ballot.events.js";
import { SHOWN_KIND, shownKindOf } from "../ballot/motion.events.js";
import { AdmittedToBallotEvent, ConsensusObjectedEvent } from "../ballot/procedure/procedure.events.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { FeedService, nothingToSubscribeTo } from "./feed.service.js";
import { ownDelegationId } from "./own-delegation-id.js";

/** The members of a delegation can query all that these events say about it. */
const CLASSES = new Map<string, new (event: LiveEvent) => object>([
  [kindOf(VoteCastEvent), VoteCastEvent],
  [kindOf(VoteChangedEvent), VoteChangedEvent],
  [kindOf(ConsensusObjectedEvent), ConsensusObjectedEvent],
  [kindOf(AdmittedToBallotEvent), AdmittedToBallotEvent],
]);

@ArgsType()
class OwnBallotEventsArgs {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "A `liveCursor` of the round table or the `cursor` of an event. If omitted, the subscription starts with the next event.",
  })
  after?: string | null;
}

@Resolver()
export class OwnBallotEventsResolver {
  @guard(signedIn)
  @Subscription(() => BallotEvent, {
    description:
      "The votes, changed votes, objections and late admissions of the viewer's own delegation, also while the tally is hidden. Select `ballot { myVote }` to see the vote of a colleague. Secret votes have no events. Fails with NOT_FOUND if the viewer has no delegation at the round table.",
    subscribe: ({ args, context }: { args: OwnBallotEventsArgs; context: Context }) => subscribe(context, args),
  })
  async myBallotEvents(
    @Root() event: LiveEvent,
    @Args(() => OwnBallotEventsArgs) _args: OwnBallotEventsArgs,
    @Ctx() context: Context,
  ): Promise<BallotEvent> {
    // A slow client may still be receiving events from before it left the delegation. They show the current vote.
    if ((await ownDelegationId(context, event.topicId)) !== event.payload["delegationId"])
      throw new RequestError("REVOKED", "You no longer belong to this delegation. You receive no further events.");
    return new (CLASSES.get(shownKindOf(event))!)(event) as BallotEvent;
  }
}

async function subscribe(context: Context, { roundTableId, after }: OwnBallotEventsArgs): Promise<LiveSource> {
  const delegationId = isUuid(roundTableId) && (await ownDelegationId(context, roundTableId.toLowerCase()));
  if (!delegationId) throw nothingToSubscribeTo();
  const feed = context.services.get(FeedService);
  return feed.roundTable(viewerOf(context), roundTableId, after ?? null, filterFor(delegationId));
}

function filterFor(delegationId: string): EventFilter {
  return {
    key: `delegation ${delegationId}`,
    condition: {
      sql: `${SHOWN_KIND} = ANY($5::text[]) AND e.body->>'delegationId' = $6`,
      values: [[...CLASSES.keys()], delegationId],
    },
    select: (events) =>
      events.filter((event) => event.payload["delegationId"] === delegationId && CLASSES.has(shownKindOf(event))),
  };
}
