import { Arg, Ctx, ID, Resolver, Subscription } from "type-graphql";
import type { LiveSource } from "../../event-log/subscription.types.js";
import type { Context } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { PollFeed } from "./poll-feed.service.js";
import { Presentation } from "./presentation.entity.js";
import { presentationById } from "./presentation.loaders.js";
import { viewerMayRun } from "./presentation.policy.js";

@Resolver()
export class PresenterFeedResolver {
  @guard(signedIn)
  @Subscription(() => Presentation, {
    description:
      "For the people who may run the polls of a presentation: its current state, and then a new state whenever a poll is prepared, deleted, opened, closed or shown, or `Poll.answerCount` grows. Answers cause at most three states a second, and a slow client receives only the newest. Fails with NOT_FOUND unless `Presentation.mayRun` is true, and ends with REVOKED at the first change after it has become false.",
    subscribe: ({ args, context }: { args: { presentationId: string }; context: Context }) =>
      start(context, args.presentationId),
  })
  async presentationPolls(
    @Arg("presentationId", () => ID, { description: "The presentation." }) id: string,
    @Ctx() context: Context,
  ): Promise<Presentation> {
    const presentation = await presentationToRun(context, id);
    if (!presentation) throw new RequestError("REVOKED", "You may no longer run the polls of this presentation.");
    return presentation;
  }
}

/** The right is checked again for each state, so a revocation between the check and the head shows nothing. */
async function start(context: Context, id: string): Promise<LiveSource> {
  const presentation = await presentationToRun(context, id);
  if (!presentation)
    throw new RequestError(
      "NOT_FOUND",
      "There is no presentation with this id whose polls you may run. Check the id and `Presentation.mayRun`.",
    );
  return context.services.get(PollFeed).follow(context, presentation);
}

async function presentationToRun(context: Context, id: string): Promise<Presentation | null> {
  const presentation = isUuid(id) ? await context.load(presentationById, id.toLowerCase()) : null;
  return presentation && (await viewerMayRun(context, presentation)) ? presentation : null;
}
