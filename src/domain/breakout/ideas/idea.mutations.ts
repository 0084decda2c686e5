import { Ctx, ID, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { NotPresent } from "../../round-table/round-table.errors.js";
import type { IdeaSupportService } from "./idea-support.service.js";
import { Idea } from "./idea.entity.js";
import { EditIdeaInput, PostIdeaInput, SupportIdeaInput, WithdrawIdeaInput } from "./idea.inputs.js";
import type { IdeaService } from "./idea.service.js";

const PostIdea = mutationResult("postIdea", "The idea was posted.", { idea: [Idea, "The idea."] }, [
  InvalidInput,
  InvalidState,
  NotPresent,
]);

const EditIdea = mutationResult("editIdea", "The idea has this wording.", { idea: [Idea, "The idea."] }, [
  InvalidInput,
  InvalidState,
]);

const WithdrawIdea = mutationResult(
  "withdrawIdea",
  "The idea was withdrawn.",
  { ideaId: [ID, "The id of the idea."] },
  [],
);

const SupportIdea = mutationResult("supportIdea", "The support was recorded.", { idea: [Idea, "The idea."] }, [
  InvalidState,
  NotPresent,
]);

/** What delegations do with ideas. */
@Resolver()
export class IdeaMutations {
  constructor(
    private readonly ideas: IdeaService,
    private readonly supports: IdeaSupportService,
  ) {}

  @mutation(
    PostIdea,
    "Posts an idea. Every person of a member delegation with a seat may do this, and staff may enter an idea that such a delegation said aloud.",
  )
  async postIdea(@input(PostIdeaInput) input: PostIdeaInput, @currentViewer viewer: Viewer, @Ctx() context: Context) {
    const { id, batch } = await this.ideas.post(viewer, input);
    await context.shareLoaders(batch);
    return PostIdea.success({ idea: batch.get(id)! });
  }

  @mutation(
    EditIdea,
    "Changes an idea, which keeps its topic and its support. Its supporters get a notice. Its delegation may do this, and staff if they entered it and the delegation has not changed it.",
  )
  async editIdea(@input(EditIdeaInput) input: EditIdeaInput, @currentViewer viewer: Viewer) {
    return EditIdea.success({ idea: await this.ideas.edit(viewer, input) });
  }

  @mutation(
    WithdrawIdea,
    "Withdraws an idea, so that nobody can read it any more. Those who may change it may do this, and also the facilitator, a vice-chair and the secretariat. A topic with its words stays if its own delegation withdraws it. If staff do, also later, that topic is deleted and leaves results and reports.",
  )
  async withdrawIdea(@input(WithdrawIdeaInput) input: WithdrawIdeaInput, @currentViewer viewer: Viewer) {
    return WithdrawIdea.success({ ideaId: await this.ideas.withdraw(viewer, input.ideaId) });
  }

  @mutation(
    SupportIdea,
    "Says for the viewer's delegation: we have this too. Each delegation counts once. Every person of a member delegation with a seat may do this.",
  )
  async supportIdea(@input(SupportIdeaInput) input: SupportIdeaInput, @currentViewer viewer: Viewer) {
    return SupportIdea.success({ idea: await this.supports.support(viewer, input) });
  }
}
