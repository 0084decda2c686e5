import { Arg, Ctx, ID, Resolver, Subscription } from "type-graphql";
import type { LiveSource } from "../../event-log/subscription.types.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { guard } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { signedInOrCohort, viewerRoleIn } from "../round-table/admission.policy.js";
import { PollFeed } from "./poll-feed.service.js";
import { Poll, PollState } from "./poll.entity.js";
import type { Presentation } from "./presentation.entity.js";
import { pollsOf, presentationById } from "./presentation.loaders.js";

/** The counts are no events of the round table, so only those who show a poll receive them. */
@Resolver()
export class AnswerCountsResolver {
  @guard(signedInOrCohort)
  @shareable
  @Subscription(() => [Poll], {
    description:
      "The open polls of a presentation, for everybody at its round table: at once, and again when one opens or closes or its `answerCount` grows. Answers cause at most three states a second, a state can repeat, and a slow client receives only the newest. Fails with NOT_FOUND if the viewer is not admitted to the round table.",
    subscribe: ({ args, context }: { args: { presentationId: string }; context: Context }) =>
      start(context, args.presentationId),
  })
  async openPolls(
    @Arg("presentationId", () => ID, { description: "The presentation." }) id: string,
    @Ctx() context: Context,
  ): Promise<Poll[]> {
    const presentation = await visiblePresentation(context, id);
    if (!presentation) throw new RequestError("REVOKED", "Your admission has ended. You receive no further counts.");
    return (await context.load(pollsOf, presentation.id)).filter(({ state }) => state === PollState.OPEN);
  }
}

async function start(context: Context, id: string): Promise<LiveSource> {
  const presentation = await visiblePresentation(context, id);
  if (!presentation)
    throw new RequestError("NOT_FOUND", "There is no presentation with this id at a round table that you may enter.");
  return context.services.get(PollFeed).follow(context, presentation);
}

async function visiblePresentation(context: Context, id: string): Promise<Presentation | null> {
  const presentation = isUuid(id) ? await context.load(presentationById, id.toLowerCase()) : null;
  return presentation && (await viewerRoleIn(context, presentation.roundTableId)) ? presentation : null;
}
