import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { Breakout } from "../breakout.entity.js";
import { IdeaTopic } from "./idea-topic.entity.js";
import {
  CreateIdeaTopicInput,
  CreateTopicFromIdeaInput,
  DeleteIdeaTopicInput,
  MergeIdeaTopicsInput,
  MoveIdeaInput,
  RenameIdeaTopicInput,
} from "./idea-topic.inputs.js";
import type { IdeaTopicService } from "./idea-topic.service.js";
import { Idea } from "../ideas/idea.entity.js";

const CreateIdeaTopic = mutationResult(
  "createIdeaTopic",
  "The topic was created.",
  { topic: [IdeaTopic, "The topic."] },
  [InvalidInput, InvalidState],
);

const CreateTopicFromIdea = mutationResult(
  "createTopicFromIdea",
  "The topic was created.",
  { topic: [IdeaTopic, "The topic."] },
  [InvalidState],
);

const RenameIdeaTopic = mutationResult(
  "renameIdeaTopic",
  "The topic has this title.",
  { topic: [IdeaTopic, "The topic."] },
  [InvalidInput, InvalidState],
);

const MoveIdea = mutationResult("moveIdea", "The idea is in this topic.", { idea: [Idea, "The idea."] }, [
  InvalidState,
]);

const MergeIdeaTopics = mutationResult(
  "mergeIdeaTopics",
  "The two topics are one.",
  { topic: [IdeaTopic, "The topic that remains."] },
  [InvalidInput, InvalidState],
);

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
    CreateTopicFromIdea,
    "Creates a topic whose title is the words of an idea, so that it can be ranked as it is. Erasing the idea erases the title. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async createTopicFromIdea(
    @input(CreateTopicFromIdeaInput) input: CreateTopicFromIdeaInput,
    @currentViewer viewer: Viewer,
  ) {
    return CreateTopicFromIdea.success({ topic: await this.topics.createFromIdea(viewer, input) });
  }

  @mutation(
    RenameIdeaTopic,
    "Writes the title of a topic in one language. The other languages stay as they are. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async renameIdeaTopic(@input(RenameIdeaTopicInput) input: RenameIdeaTopicInput, @currentViewer viewer: Viewer) {
    return RenameIdeaTopic.success({ topic: await this.topics.rename(viewer, input) });
  }

  @mutation(
    MoveIdea,
    "Puts an idea into a topic, or takes it out. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async moveIdea(@input(MoveIdeaInput) input: MoveIdeaInput, @currentViewer viewer: Viewer) {
    return MoveIdea.success({ idea: await this.topics.move(viewer, input) });
  }

  @mutation(
    MergeIdeaTopics,
    "Moves all ideas of a topic into another and removes it. In an open ranking, its priorities count for the other, once for each delegation. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async mergeIdeaTopics(@input(MergeIdeaTopicsInput) input: MergeIdeaTopicsInput, @currentViewer viewer: Viewer) {
    return MergeIdeaTopics.success({ topic: await this.topics.merge(viewer, input.topicId, input.intoTopicId) });
  }

  @mutation(
    DeleteIdeaTopic,
    "Deletes a topic. Its ideas are then in no topic, and an open ranking leaves it out. Only the facilitator, a vice-chair, a rapporteur or the secretariat may do this.",
  )
  async deleteIdeaTopic(@input(DeleteIdeaTopicInput) input: DeleteIdeaTopicInput, @currentViewer viewer: Viewer) {
    return DeleteIdeaTopic.success({ breakout: await this.topics.delete(viewer, input.topicId) });
  }
}
