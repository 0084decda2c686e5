import { Field, ID, InputType, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { DraftingGroup } from "./drafting-group.entity.js";
import type { DraftingGroupService } from "./drafting-group.service.js";

@InputType({ description: "Input for forming a drafting group." })
export class FormDraftingGroupInput extends RetryableInput {
  @Field(() => ID, { description: "A proposed text without a decision. No ballot on it may be open." })
  recommendationId!: string;

  @Field(() => [ID], { description: "At least two member delegations with a seat at its round table." })
  delegationIds!: string[];

  @Field(() => ID, {
    nullable: true,
    description:
      "The participation of a delegate of a member who chairs the group, and so cannot vote in it. If omitted, the person who presides at the round table does.",
  })
  chairId?: string | null;
}

const FormDraftingGroup = mutationResult(
  "formDraftingGroup",
  "The group has a SCHEDULED round table with one agenda item and a copy of the text.",
  { draftingGroup: [DraftingGroup, "The group."] },
  [IdempotencyConflict, InvalidInput, InvalidState, RoundTableNotOpen],
);

@InputType({ description: "Input for giving a text back from a drafting group." })
export class ReturnFromDraftingGroupInput extends RetryableInput {
  @Field(() => ID, { description: "The text that the group has taken, or the group's copy." })
  recommendationId!: string;
}

const ReturnFromDraftingGroup = mutationResult(
  "returnFromDraftingGroup",
  "The round table has the text again, and the group is closed.",
  { draftingGroup: [DraftingGroup, "The group."] },
  [IdempotencyConflict, InvalidInput, InvalidState],
);

@Resolver()
export class DraftingGroupMutations {
  constructor(private readonly groups: DraftingGroupService) {}

  @mutation(
    FormDraftingGroup,
    "Gives a text with its open amendments to some delegations, which get a round table of their own. The chairs and rapporteurs of the round table are admitted to it. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async formDraftingGroup(@input(FormDraftingGroupInput) input: FormDraftingGroupInput, @currentViewer viewer: Viewer) {
    return FormDraftingGroup.success({ draftingGroup: await this.groups.form(viewer, input) });
  }

  @mutation(
    ReturnFromDraftingGroup,
    "Ends a drafting group. Its wording becomes the next version of the text, and what it left open becomes amendments to that. If it has rejected or withdrawn its copy, the text stays as it was. The chairs of the group and of the round table, and the secretariat, may do this.",
  )
  async returnFromDraftingGroup(
    @input(ReturnFromDraftingGroupInput) input: ReturnFromDraftingGroupInput,
    @currentViewer viewer: Viewer,
  ) {
    return ReturnFromDraftingGroup.success({ draftingGroup: await this.groups.giveBack(viewer, input) });
  }
}
