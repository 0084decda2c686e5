import { Ctx, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { input, mutation, mutationResult, safeToRepeat } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Breakout } from "../breakout.entity.js";
import { MarkIdeasReadInput } from "./idea-reading.inputs.js";
import type { IdeaReadingService } from "./idea-reading.service.js";

const MarkIdeasRead = mutationResult("markIdeasRead", "The ideas are marked as read.", {
  breakout: [Breakout, "Their breakout."],
});

@Resolver()
export class IdeaReadingMutations {
  constructor(private readonly reading: IdeaReadingService) {}

  @safeToRepeat
  @mutation(
    MarkIdeasRead,
    "Marks an idea and all earlier ones of its breakout as read by the viewer. The mark only moves forward. It is private and causes no event.",
  )
  async markIdeasRead(
    @input(MarkIdeasReadInput) { ideaId }: MarkIdeasReadInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const breakout = await this.reading.markRead(viewer, ideaId);
    await context.shareLoaders(breakout);
    return MarkIdeasRead.success({ breakout });
  }
}
