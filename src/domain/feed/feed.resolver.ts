import { Arg, Args, ArgsType, Ctx, Field, ID, Int, ObjectType, Resolver, Root, Subscription } from "type-graphql";
import { encodeCursor } from "../../event-log/cursor.js";
import type { EventDeclaration } from "../../event-log/declared-event.js";
import type { LiveEvent } from "../../event-log/live-event.js";
import type { LiveSource } from "../../event-log/subscription.types.js";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { VoteEvent } from "../ballot/ballot.events.js";
import { ballotById } from "../ballot/ballot.loaders.js";
import { shownKindOf } from "../ballot/motion.events.js";
import { CommentPostedEvent } from "../comments/comment.events.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { signedInOrCohort, viewerRoleIn } from "../round-table/admission.policy.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { RoundTableEvent } from "../round-table/round-table-event.js";
import { ConferenceFeedService, MAX_CURSORS } from "./conference-feed.service.js";
import { RoundTableEventFilter } from "./event-filter.types.js";
import { EventFilters } from "./event-filters.service.js";
import { FeedService } from "./feed.service.js";
import { withLatestVotes } from "./latest-votes.js";

@ObjectType({ description: "A new state of a ballot." })
@guard(inherited)
@shareable
export class BallotTallyUpdate {
  constructor(private readonly event: LiveEvent) {}

  @Field(() => Int, {
    description:
      "Number of the change. It grows with each change of the ballot; a slow client does not receive all numbers.",
  })
  get seq(): number {
    return this.event.seq;
  }

  @Field(() => Date, { description: "When the ballot changed." })
  get at(): Date {
    return this.event.at;
  }

  @Field(() => String, { description: "An opaque value that identifies this state." })
  get cursor(): string {
    return encodeCursor(this.event);
  }

  @Field(() => Ballot, { description: "The ballot in this state or a newer one." })
  async ballot(@Ctx() context: Context): Promise<Ballot> {
    return (await context.load(ballotById, this.event.topicId))!;
  }
}

/**
 * Throws REVOKED if the viewer is no longer admitted. A revocation ends a subscription at its own event, but a slow
 * client may still be receiving older events. These show objects in their current state, which the viewer may no
 * longer see.
 */
async function requireAdmitted(context: Context, roundTableId: string): Promise<void> {
  if (await viewerRoleIn(context, roundTableId)) return;
  throw new RequestError("REVOKED", "Your admission has ended. You receive no further events.");
}

const FILTER_BY =
  "Which events to send; all if omitted. The numbers in `seq` then have gaps, but `extensions.live.previous` is still the cursor of the last event that you received.";

@ArgsType()
class RoundTableArgs {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => String, {
    nullable: true,
    description: "A `liveCursor` or the `cursor` of an event. If omitted, the subscription starts with the next event.",
  })
  after?: string | null;
}

@ArgsType()
class RoundTableEventsArgs extends RoundTableArgs {
  @Field(() => RoundTableEventFilter, { nullable: true, description: FILTER_BY })
  filterBy?: RoundTableEventFilter | null;

  @Field(() => Boolean, {
    defaultValue: true,
    description:
      "False for clients that show only the turnout and the tally: of the votes in a ballot, the latest is sent about three times a second, with the totals after it. The last vote always arrives, and other events keep their order and do not wait. As with `filterBy`, the numbers in `seq` then have gaps.",
  })
  everyVote!: boolean;
}

@ArgsType()
class ConferenceEventsArgs {
  @Field(() => ID, { description: "The conference." })
  conferenceId!: string;

  @Field(() => [String], {
    nullable: true,
    description: `One cursor for each round table, in any order and at most ${MAX_CURSORS}: \`liveCursors\` of the conference, or the last \`cursor\` that you received from it. If omitted, each starts with its next event. So does one that is missing in the list, unless an event has admitted the viewer there: then it starts with that event. Cursors of other round tables are ignored.`,
  })
  after?: string[] | null;

  @Field(() => RoundTableEventFilter, { nullable: true, description: FILTER_BY })
  filterBy?: RoundTableEventFilter | null;
}

/** Returns a function that subscribes to these values of `RoundTableEventKind`. */
function subscribeTo(kinds: string[]): (request: { args: RoundTableArgs; context: Context }) => Promise<LiveSource> {
  return ({ args, context }) => {
    const filter = context.services.get(EventFilters).filterFor({ kinds });
    return context.services
      .get(FeedService)
      .roundTable(viewerOf(context), args.roundTableId, args.after ?? null, filter);
  };
}

const AS_FILTERED_EVENTS = "It starts, resumes and fails like `roundTableEvents` with a filter.";

@Resolver()
export class FeedResolver {
  constructor(private readonly events: ReadonlyMap<string, EventDeclaration>) {}

  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => RoundTableEvent, {
    description:
      "The events of a round table, in order and without gaps. Starts with the next event, or with the first event after the cursor `after`. Fails with NOT_FOUND if the viewer is not admitted to the round table.",
    subscribe: ({ args, context }: { args: RoundTableEventsArgs; context: Context }) => {
      const filter = context.services.get(EventFilters).filterFor(args.filterBy);
      return context.services
        .get(FeedService)
        .roundTable(
          viewerOf(context),
          args.roundTableId,
          args.after ?? null,
          args.everyVote ? filter : withLatestVotes(filter),
        );
    },
  })
  roundTableEvents(
    @Root() event: LiveEvent,
    @Args(() => RoundTableEventsArgs) _args: RoundTableEventsArgs,
    @Ctx() context: Context,
  ): Promise<RoundTableEvent> {
    return this.resolveEvent(event, context);
  }

  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => VoteEvent, {
    description: `Each vote at a round table, also on amendments and motions. A changed vote comes as \`VoteChangedEvent\`, so read \`tally\` instead of counting messages. A secret ballot sends nothing here; \`ballotTally\` has its turnout. ${AS_FILTERED_EVENTS}`,
    subscribe: subscribeTo(["ANY_VOTE", "MOTION_VOTE_RECORDED"]),
  })
  voteCast(
    @Root() event: LiveEvent,
    @Args(() => RoundTableArgs) _args: RoundTableArgs,
    @Ctx() context: Context,
  ): Promise<RoundTableEvent> {
    return this.resolveEvent(event, context);
  }

  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => CommentPostedEvent, {
    description: `Each new comment or reply at a round table, but no edit or withdrawal. For observers, \`comment\` is null unless it is public. ${AS_FILTERED_EVENTS}`,
    subscribe: subscribeTo(["COMMENT_POSTED"]),
  })
  commentAdded(
    @Root() event: LiveEvent,
    @Args(() => RoundTableArgs) _args: RoundTableArgs,
    @Ctx() context: Context,
  ): Promise<RoundTableEvent> {
    return this.resolveEvent(event, context);
  }

  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => RoundTableEvent, {
    description:
      "The events of all round tables of a conference to which the viewer is admitted. Those of each round table come in order and without gaps; there is no order between round tables. A round table that admits the viewer later joins with the event of the admission. One that ends the admission falls silent, and the last one ends the subscription with REVOKED. Fails with NOT_FOUND if none admits the viewer.",
    subscribe: ({ args, context }: { args: ConferenceEventsArgs; context: Context }) => {
      const filter = context.services.get(EventFilters).filterFor(args.filterBy);
      return context.services
        .get(ConferenceFeedService)
        .conference(viewerOf(context), args.conferenceId, args.after ?? [], filter);
    },
  })
  conferenceEvents(
    @Root() event: LiveEvent,
    @Args(() => ConferenceEventsArgs) _args: ConferenceEventsArgs,
    @Ctx() context: Context,
  ): Promise<RoundTableEvent> {
    return this.resolveEvent(event, context);
  }

  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => BallotTallyUpdate, {
    description:
      "The current state of a ballot, and then a new state after each change. A slow client receives only the newest state. Fails with NOT_FOUND if the viewer is not admitted to the round table of the ballot.",
    subscribe: ({ args, context }: { args: { ballotId: string }; context: Context }) =>
      context.services.get(FeedService).ballot(viewerOf(context), args.ballotId),
  })
  async ballotTally(
    @Root() event: LiveEvent,
    @Arg("ballotId", () => ID, { description: "The ballot." }) _ballotId: string,
    @Ctx() context: Context,
  ): Promise<BallotTallyUpdate> {
    const ballot = await context.load(ballotById, event.topicId);
    if (ballot) await requireAdmitted(context, ballot.roundTableId);
    return new BallotTallyUpdate(event);
  }

  private async resolveEvent(event: LiveEvent, context: Context): Promise<RoundTableEvent> {
    await requireAdmitted(context, event.topicId);
    const kind = shownKindOf(event);
    const declaration = this.events.get(kind);
    if (!declaration) throw new Error(`There is no GraphQL type for the event kind ${kind}`);
    return new declaration.Class(kind === event.kind ? event : { ...event, kind }) as RoundTableEvent;
  }
}
