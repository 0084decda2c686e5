import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import type { IdeaSupportService } from "./idea-support.service.js";
import { Idea, IdeaKind } from "./idea.entity.js";
import type { IdeaService } from "./idea.service.js";

@InputType({ description: "Input for posting an idea." })
export class PostIdeaInput extends RetryableInput {
  @Field(() => ID, { description: "The breakout. It must be open." })
  breakoutId!: string;

  @Field(() => IdeaKind, { description: "What the idea tells the round table." })
  kind!: IdeaKind;

  @Field(() => String, { description: "The text, up to 500 characters." })
  body!: string;

  @Field(() => Locale, { description: "The language of the text." })
  locale!: Locale;

  @Field(() => ID, { nullable: true, description: "Only for staff: the delegation that said the idea aloud." })
  delegationId?: string | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "The value of `Breakout.hidesNames` that the author saw. If the chair has changed it since, the idea is refused.",
  })
  namesHidden?: boolean | null;

  @Field(() => ID, {
    nullable: true,
    description: "The part of the own delegation's answer to a consultation from which the idea comes.",
  })
  answerPartId?: string | null;
}

const PostIdea = mutationResult("postIdea", "The idea was posted.", { idea: [Idea, "The idea."] }, [
  IdempotencyConflict,
  InvalidInput,
  InvalidState,
]);

@InputType({ description: "Input for changing an idea." })
export class EditIdeaInput {
  @Field(() => ID, { description: "The idea. Its breakout must be open." })
  ideaId!: string;

  @Field(() => IdeaKind, { description: "What the idea tells the round table." })
  kind!: IdeaKind;

  @Field(() => String, { description: "The text, up to 500 characters." })
  body!: string;

  @Field(() => Locale, { description: "The language of the text." })
  locale!: Locale;
}

const EditIdea = mutationResult("editIdea", "The idea has this wording.", { idea: [Idea, "The idea."] }, [
  InvalidInput,
  InvalidState,
]);

@InputType({ description: "Input for withdrawing an idea." })
class WithdrawIdeaInput {
  @Field(() => ID, { description: "The idea." })
  ideaId!: string;
}

const WithdrawIdea = mutationResult(
  "withdrawIdea",
  "The idea was withdrawn.",
  { ideaId: [ID, "The id of the idea."] },
  [],
);

@InputType({ description: "Input for supporting an idea." })
class SupportIdeaInput {
  @Field(() => ID, { description: "An idea of another delegation. Its breakout must be open." })
  ideaId!: string;

  @Field(() => Boolean, { description: "False takes the support back." })
  isSupported!: boolean;
}

const SupportIdea = mutationResult("supportIdea", "The support was recorded.", { idea: [Idea, "The idea."] }, [
  InvalidState,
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
  async postIdea(@input(PostIdeaInput) input: PostIdeaInput, @currentViewer viewer: Viewer) {
    return PostIdea.success({ idea: await this.ideas.post(viewer, input) });
  }

  @mutation(
    EditIdea,
    "Changes an idea, which keeps its topic and its support. Repeating it changes nothing. Its delegation may do this, and staff if they entered it and the delegation has not changed it.",
  )
  async editIdea(@input(EditIdeaInput) input: EditIdeaInput, @currentViewer viewer: Viewer) {
    return EditIdea.success({ idea: await this.ideas.edit(viewer, input) });
  }

  @mutation(
    WithdrawIdea,
    "Withdraws an idea, so that nobody can read it any more. Repeating it changes nothing. Those who may change it may do this, and also the facilitator, a vice-chair and the secretariat.",
  )
  async withdrawIdea(@input(WithdrawIdeaInput) input: WithdrawIdeaInput, @currentViewer viewer: Viewer) {
    return WithdrawIdea.success({ ideaId: await this.ideas.withdraw(viewer, input.ideaId) });
  }

  @mutation(
    SupportIdea,
    "Says for the viewer's delegation: we have this too. Each delegation counts once. Repeating it changes nothing. Every person of a member delegation with a seat may do this.",
  )
  async supportIdea(@input(SupportIdeaInput) input: SupportIdeaInput, @currentViewer viewer: Viewer) {
    return SupportIdea.success({ idea: await this.supports.support(viewer, input.ideaId, input.isSupported) });
  }
}
