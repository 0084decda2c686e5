import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RoundTableNotOpen } from "../../round-table/round-table.errors.js";
import { DraftingGroup } from "./drafting-group.entity.js";
import { FormDraftingGroupInput, ReturnFromDraftingGroupInput } from "./drafting-group.inputs.js";
import type { DraftingGroupService } from "./drafting-group.service.js";

const FormDraftingGroup = mutationResult(
  "formDraftingGroup",
  "The group has a SCHEDULED round table with one agenda item and a copy of the text.",
  { draftingGroup: [DraftingGroup, "The group."] },
  [InvalidInput, InvalidState, RoundTableNotOpen],
);

const ReturnFromDraftingGroup = mutationResult(
  "returnFromDraftingGroup",
  "The round table has the text again, and the group is closed.",
  { draftingGroup: [DraftingGroup, "The group."] },
  [InvalidInput, InvalidState],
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
