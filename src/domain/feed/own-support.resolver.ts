import { Args, ArgsType, Ctx, Field, ID, ObjectType, Resolver, Root, Subscription } from "type-graphql";
import { encodeCursor } from "../../event-log/cursor.js";
import { kindOf } from "../../event-log/declared-event.js";
import type { LiveEvent } from "../../event-log/live-event.js";
import type { EventFilter, LiveSource } from "../../event-log/subscription.types.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { guard, inherited, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { IdeaSupportChangedEvent, SupportChange } from "../breakout/breakout.events.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { FeedService, nothingToSubscribeTo } from "./feed.service.js";
import { ownDelegationId } from "./own-delegation-id.js";

@ArgsType()
class OwnSupportArgs {
  @Field(() => ID, { description: "The round table." })
  roundTableId!: string;

  @Field(() => String, {
    nullable: true,
    description:
      "A `liveCursor` of the round table or the `cursor` of a message. If omitted, the subscription starts with the next change.",
  })
  after?: string | null;
}

@ObjectType({ description: "The part of an `IdeaSupportChangedEvent` that concerns the viewer's delegation." })
@guard(inherited)
class OwnIdeaSupport {
  @Field(() => String, { description: "Subscribe with it as `after` to continue with the next change." })
  cursor!: string;

  @Field(() => [SupportChange], { description: "The changes of the viewer's delegation." })
  changes!: SupportChange[];
}

/** The event itself is executed once for all delegations, so with hidden names it cannot tell one of them about itself. */
@Resolver()
export class OwnSupportResolver {
  @guard(signedIn)
  @Subscription(() => OwnIdeaSupport, {
    description:
      "The support that the viewer's own delegation gives to ideas or takes back, also while names are hidden. Fails with NOT_FOUND if the viewer has no delegation at the round table.",
    subscribe: ({ args, context }: { args: OwnSupportArgs; context: Context }) => subscribe(context, args),
  })
  async myIdeaSupport(
    @Root() event: LiveEvent,
    @Args(() => OwnSupportArgs) _args: OwnSupportArgs,
    @Ctx() context: Context,
  ): Promise<OwnIdeaSupport> {
    const changes = changesOf(event, await ownDelegationId(context, event.topicId));
    // A slow client may still be receiving events from before it left the delegation.
    if (changes.length === 0)
      throw new RequestError("REVOKED", "You no longer belong to this delegation. You receive no further events.");
    return { cursor: encodeCursor(event), changes };
  }
}

async function subscribe(context: Context, { roundTableId, after }: OwnSupportArgs): Promise<LiveSource> {
  const delegationId = isUuid(roundTableId) && (await ownDelegationId(context, roundTableId.toLowerCase()));
  if (!delegationId) throw nothingToSubscribeTo();
  const feed = context.services.get(FeedService);
  return feed.roundTable(viewerOf(context), roundTableId, after ?? null, filterFor(delegationId));
}

function filterFor(delegationId: string): EventFilter {
  const kind = kindOf(IdeaSupportChangedEvent);
  return {
    key: `support ${delegationId}`,
    condition: {
      sql: "e.kind = $5 AND e.body->'changes' @> $6::jsonb",
      values: [kind, JSON.stringify([{ delegationId }])],
    },
    select: (events) => events.filter((event) => event.kind === kind && changesOf(event, delegationId).length > 0),
  };
}

const changesOf = ({ payload }: LiveEvent, delegationId: string | undefined): SupportChange[] =>
  (payload["changes"] as Pick<SupportChange, keyof SupportChange>[]).filter(
    (change) => change.delegationId === delegationId,
  );
