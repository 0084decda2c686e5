import { Resolver } from "type-graphql";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { Conference } from "../../conference/conference.entity.js";
import { Participation } from "../../conference/participation.entity.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { addStaff, changeStaff, removeStaff } from "./change-staff.js";
import { CONSEQUENCES } from "../consequences.types.js";
import { AddStaffInput, ChangeStaffInput, RemoveStaffInput } from "./staff.inputs.js";
import { FOR_SECRETARIAT, REFUSALS } from "../structure-results.js";
import type { StructureService } from "../structure.service.js";

const AddStaff = mutationResult(
  "addStaff",
  "The person belongs to the staff.",
  { participation: [Participation, "The new person."] },
  REFUSALS,
);

const ChangeStaff = mutationResult(
  "changeStaff",
  "The person has joined or left the secretariat.",
  { participation: [Participation, "The person."] },
  [],
);

const RemoveStaff = mutationResult(
  "removeStaff",
  "The person has left the staff or, in a dry run, could leave.",
  { participation: [Participation, "The person."], consequences: CONSEQUENCES },
  [],
);

/** Adding and removing staff. */
@Resolver()
export class StaffMutations {
  constructor(private readonly structure: StructureService) {}

  @mutation(
    AddStaff,
    `Adds a person who belongs to no delegation, for example a facilitator. Give them access with issueAccessCode. ${FOR_SECRETARIAT}`,
  )
  async addStaff(@input(AddStaffInput) input: AddStaffInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      AddStaff.success({ participation: await addStaff(change, input) }),
    );
  }

  @mutation(
    ChangeStaff,
    `Lets a participant join or leave the secretariat. Who leaves keeps other functions and access codes, but their API tokens and webhooks end. ${FOR_SECRETARIAT}`,
  )
  async changeStaff(@input(ChangeStaffInput) input: ChangeStaffInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Participation, input.participationId], async (change) =>
      ChangeStaff.success({ participation: await changeStaff(change, input) }),
    );
  }

  @mutation(
    RemoveStaff,
    `Ends all functions of a person and, unless they belong to a delegation, their access and their e-mail address. Records keep their name. ${FOR_SECRETARIAT}`,
  )
  async removeStaff(@input(RemoveStaffInput) input: RemoveStaffInput, @currentViewer viewer: Viewer) {
    return this.structure.change(
      viewer,
      [Participation, input.participationId],
      async (change) =>
        RemoveStaff.success({ participation: await removeStaff(change, input), consequences: change.consequences }),
      input.dryRun,
    );
  }
}
