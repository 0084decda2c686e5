import { GraphQLID } from "graphql";
import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { Recommendation } from "../recommendation.entity.js";
import { ConcurrentEdit } from "../concurrent-edit.errors.js";
import { PrivateDraft } from "./private-draft.entity.js";
import {
  CreatePrivateDraftInput,
  DiscardPrivateDraftInput,
  ProposePrivateDraftInput,
  RevisePrivateDraftInput,
} from "./private-draft.inputs.js";
import type { PrivateDraftService } from "./private-draft.service.js";

const CreatePrivateDraft = mutationResult(
  "createPrivateDraft",
  "The private draft was created.",
  { draft: [PrivateDraft, "The draft."] },
  [InvalidInput, InvalidState],
);

const RevisePrivateDraft = mutationResult(
  "revisePrivateDraft",
  "The edit is part of the draft.",
  { draft: [PrivateDraft, "The draft, with the edits of others."] },
  [InvalidInput, InvalidState, StaleVersion, ConcurrentEdit],
);

const ProposePrivateDraft = mutationResult(
  "proposePrivateDraft",
  "The draft has become a recommendation.",
  { recommendation: [Recommendation, "The recommendation."] },
  [InvalidState, RoundTableNotOpen, StaleVersion],
);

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
    "Saves an edit of a private draft, and merges it by paragraph with what others have saved since `baseVersion`.",
  )
  async revisePrivateDraft(
    @input(RevisePrivateDraftInput) input: RevisePrivateDraftInput,
    @currentViewer viewer: Viewer,
  ) {
    return RevisePrivateDraft.success({ draft: await this.drafts.revise(viewer, input) });
  }

  @mutation(
    ProposePrivateDraft,
    "Proposes a private draft to the open round table, like `proposeRecommendation`. It gets its symbol now.",
  )
  async proposePrivateDraft(
    @input(ProposePrivateDraftInput) input: ProposePrivateDraftInput,
    @currentViewer viewer: Viewer,
  ) {
    return ProposePrivateDraft.success({ recommendation: await this.drafts.propose(viewer, input) });
  }

  @mutation(DiscardPrivateDraft, "Erases a private draft for everybody who works on it.")
  async discardPrivateDraft(
    @input(DiscardPrivateDraftInput) input: DiscardPrivateDraftInput,
    @currentViewer viewer: Viewer,
  ) {
    return DiscardPrivateDraft.success({ draftId: await this.drafts.discard(viewer, input) });
  }
}
