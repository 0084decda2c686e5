import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { Locale } from "../../platform/graphql/locale.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Breakout } from "./breakout.entity.js";
import { IdeaTopic } from "./idea-topic.entity.js";
import type { IdeaTopicService } from "./idea-topic.service.js";
import { Idea } from "./idea.entity.js";

@InputType({ description: "Input for creating a topic." })
export class CreateIdeaTopicInput extends RetryableInput {
  @Field(() => ID, { description: "The breakout." })
  breakoutId!: string;

  @Field(() => String, { description: "The title, up to 200 characters." })
  title!: string;

  @Field(() => Locale, { description: "The language of the title." })
  locale!: Locale;

  @Field(() => [ID], {
    nullable: true,
    description: "Ideas for the new topic. Those that are no longer in `fromTopicId` stay where they are.",
  })
  ideaIds?: string[] | null;

  @Field(() => ID, {
    nullable: true,
    description: "The topic that is split. If omitted, only ideas that are in no topic are moved.",
  })
  fromTopicId?: string | null;
}

const CreateIdeaTopic = mutationResult(
  "createIdeaTopic",
  "The topic was created.",
  { topic: [IdeaTopic, "The topic."] },
  [IdempotencyConflict, InvalidInput, InvalidState],
);

@InputType({ description: "Input for writing the title of a topic in one language." })
export class RenameIdeaTopicInput {
  @Field(() => ID, { description: "The topic." })
  topicId!: string;

  @Field(() => String, { description: "The title, up to 200 characters." })
  title!: string;

  @Field(() => Locale, { description: "The language of the title." })
  locale!: Locale;
}

const RenameIdeaTopic = mutationResult(
  "renameIdeaTopic",
  "The topic has this title.",
  { topic: [IdeaTopic, "The topic."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Where an idea is." })
class IdeaPlaceInput {
  @Field(() => ID, { nullable: true, description: "Its topic; null for none." })
  topicId?: string | null;
}

@InputType({ description: "Input for moving an idea." })
export class MoveIdeaInput {
  @Field(() => ID, { description: "The idea." })
  ideaId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "Its new topic; null for none. A topic that was merged stands for the one that it has become.",
  })
  topicId?: string | null;

  @Field(() => IdeaPlaceInput, {
    nullable: true,
    description: "Where the viewer saw the idea. If somebody has moved it elsewhere since, the move is refused.",
  })
  from?: IdeaPlaceInput | null;
}

const MoveIdea = mutationResult("moveIdea", "The idea is in this topic.", { idea: [Idea, "The idea."] }, [
  InvalidState,
]);

@InputType({ description: "Input for merging two topics." })
class MergeIdeaTopicsInput {
  @Field(() => ID, { description: "The topic that disappears." })
  topicId!: string;

  @Field(() => ID, { description: "The topic that remains." })
  intoTopicId!: string;
}

const MergeIdeaTopics = mutationResult(
  "mergeIdeaTopics",
  "The two topics are one.",
  { topic: [IdeaTopic, "The topic that remains."] },
  [InvalidInput, InvalidState],
);

@InputType({ description: "Input for deleting a topic." })
class DeleteIdeaTopicInput {
  @Field(() => ID, { description: "The topic." })
  topicId!: string;
}

const DeleteIdeaTopic = mutationResult(
  "deleteIdeaTopic",
  "The topic was deleted.",
  { breakout: [Breakout, "The breakout."] },
  [InvalidState],
);

/** How staff group ideas. */
@Resolver()
export class IdeaTopicMutations {
  constructor(private readonly topics: IdeaTopicService) {}

  @mutation(
    CreateIdeaTopic,
    "Creates a topic, or splits one. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async createIdeaTopic(@input(CreateIdeaTopicInput) input: CreateIdeaTopicInput, @currentViewer viewer: Viewer) {
    return CreateIdeaTopic.success({ topic: await this.topics.create(viewer, input) });
  }

  @mutation(
    RenameIdeaTopic,
    "Writes the title of a topic in one language. The other languages stay as they are. Repeating it changes nothing. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async renameIdeaTopic(@input(RenameIdeaTopicInput) input: RenameIdeaTopicInput, @currentViewer viewer: Viewer) {
    return RenameIdeaTopic.success({ topic: await this.topics.rename(viewer, input) });
  }

  @mutation(
    MoveIdea,
    "Puts an idea into a topic, or takes it out. Repeating it changes nothing. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async moveIdea(@input(MoveIdeaInput) input: MoveIdeaInput, @currentViewer viewer: Viewer) {
    return MoveIdea.success({ idea: await this.topics.move(viewer, input) });
  }

  @mutation(
    MergeIdeaTopics,
    "Moves all ideas of a topic into another and removes it. In an open ranking, its priorities count for the other, once for each delegation. Repeating it changes nothing. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async mergeIdeaTopics(@input(MergeIdeaTopicsInput) input: MergeIdeaTopicsInput, @currentViewer viewer: Viewer) {
    return MergeIdeaTopics.success({ topic: await this.topics.merge(viewer, input.topicId, input.intoTopicId) });
  }

  @mutation(
    DeleteIdeaTopic,
    "Deletes a topic. Its ideas are then in no topic, and an open ranking leaves it out. Repeating it changes nothing. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async deleteIdeaTopic(@input(DeleteIdeaTopicInput) input: DeleteIdeaTopicInput, @currentViewer viewer: Viewer) {
    return DeleteIdeaTopic.success({ breakout: await this.topics.delete(viewer, input.topicId) });
  }
}
