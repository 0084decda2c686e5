import { GraphQLID } from "graphql";
import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import {
  IdempotencyConflict,
  InvalidInput,
  InvalidState,
  StaleVersion,
} from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { Recommendation } from "../recommendation.entity.js";
import { NewRecommendationInput, RevisionInput } from "../recommendation.types.js";
import { ConcurrentEdit } from "../concurrent-edit.errors.js";
import { PrivateDraft } from "./private-draft.entity.js";
import type { PrivateDraftService } from "./private-draft.service.js";

@InputType({ description: "Input for creating a private draft. Without `text` and `paragraphs`, it is empty." })
export class CreatePrivateDraftInput extends NewRecommendationInput {}

const CreatePrivateDraft = mutationResult(
  "createPrivateDraft",
  "The private draft was created.",
  { draft: [PrivateDraft, "The draft."] },
  [InvalidInput, InvalidState, IdempotencyConflict],
);

@InputType({
  description: "Input for saving a private draft. Without `text` and `paragraphs`, only the title changes.",
})
export class RevisePrivateDraftInput extends RevisionInput {
  @Field(() => ID, { description: "The draft." })
  draftId!: string;

  @Field(() => Int, {
    description:
      "The number of the version on which the edit is based. If it is not among the latest 100, the mutation returns `StaleVersion`.",
  })
  baseVersion!: number;
}

const RevisePrivateDraft = mutationResult(
  "revisePrivateDraft",
  "The edit is part of the draft.",
  { draft: [PrivateDraft, "The draft, with the edits of others."] },
  [InvalidInput, InvalidState, StaleVersion, ConcurrentEdit],
);

@InputType({ description: "Input for proposing a private draft." })
export class ProposePrivateDraftInput {
  @Field(() => ID, { description: "The draft." })
  draftId!: string;

  @Field(() => Int, {
    description:
      "The version that the viewer has read. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "If true, the text becomes a DRAFT, which everybody at the round table can see and sponsor. The round table need not be open for that.",
  })
  asDraft?: boolean | null;
}

const ProposePrivateDraft = mutationResult(
  "proposePrivateDraft",
  "The draft has become a recommendation.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState, RoundTableNotOpen, StaleVersion],
);

@InputType({ description: "Input for discarding a private draft." })
export class DiscardPrivateDraftInput {
  @Field(() => ID, { description: "The draft." })
  draftId!: string;

  @Field(() => Int, {
    description:
      "The version that the viewer has read. If it is no longer current, the mutation returns `StaleVersion`.",
  })
  expectedVersion!: number;
}

const DiscardPrivateDraft = mutationResult(
  "discardPrivateDraft",
  "The draft is erased.",
  { draftId: [GraphQLID, "The id of the draft."] },
  [InvalidState, StaleVersion],
);

@Resolver()
export class PrivateDraftMutations {
  constructor(private readonly drafts: PrivateDraftService) {}

  @mutation(
    CreatePrivateDraft,
    "Creates a draft that only the viewer's delegation can see, or with `isChairsText` only the staff. The round table need not be open.",
  )
  async createPrivateDraft(
    @input(CreatePrivateDraftInput) input: CreatePrivateDraftInput,
    @currentViewer viewer: Viewer,
  ) {
    return CreatePrivateDraft.success({ draft: await this.drafts.create(viewer, input) });
  }

  @mutation(
    RevisePrivateDraft,
    "Saves an edit of a private draft, and merges it by paragraph with what others have saved since `baseVersion`. Safe to repeat.",
  )
  async revisePrivateDraft(
    @input(RevisePrivateDraftInput) input: RevisePrivateDraftInput,
    @currentViewer viewer: Viewer,
  ) {
    return RevisePrivateDraft.success({ draft: await this.drafts.revise(viewer, input) });
  }

  @mutation(
    ProposePrivateDraft,
    "Proposes a private draft to the open round table, like `proposeRecommendation`. It gets its symbol now. Safe to repeat.",
  )
  async proposePrivateDraft(
    @input(ProposePrivateDraftInput) input: ProposePrivateDraftInput,
    @currentViewer viewer: Viewer,
  ) {
    return ProposePrivateDraft.success({ recommendation: await this.drafts.propose(viewer, input) });
  }

  @mutation(DiscardPrivateDraft, "Erases a private draft for everybody who works on it. Safe to repeat.")
  async discardPrivateDraft(
    @input(DiscardPrivateDraftInput) input: DiscardPrivateDraftInput,
    @currentViewer viewer: Viewer,
  ) {
    return DiscardPrivateDraft.success({ draftId: await this.drafts.discard(viewer, input) });
  }
}
