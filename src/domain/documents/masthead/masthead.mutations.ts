import { Resolver } from "type-graphql";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { Conference } from "../../conference/conference.entity.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { RemoveEmblemInput, SetOrganisationNameInput } from "./masthead.inputs.js";
import type { MastheadService } from "./masthead.service.js";

const SetOrganisationName = mutationResult(
  "setOrganisationName",
  "The files of the conference have the name in their masthead.",
  { conference: [Conference, "The conference."] },
  [InvalidInput],
);

const RemoveEmblem = mutationResult("removeEmblem", "The conference has no emblem.", {
  conference: [Conference, "The conference."],
});

@Resolver()
export class MastheadMutations {
  constructor(private readonly mastheads: MastheadService) {}

  @mutation(
    SetOrganisationName,
    "Names the organisation in the masthead of all PDF and DOCX files of a conference, also after its close. Only the secretariat may do this.",
  )
  async setOrganisationName(
    @input(SetOrganisationNameInput) input: SetOrganisationNameInput,
    @currentViewer viewer: Viewer,
  ) {
    return SetOrganisationName.success({ conference: await this.mastheads.setOrganisationName(viewer, input) });
  }

  @mutation(
    RemoveEmblem,
    "Removes the emblem from the files of a conference, if it has one. Only the secretariat may do this.",
  )
  async removeEmblem(@input(RemoveEmblemInput) { conferenceId }: RemoveEmblemInput, @currentViewer viewer: Viewer) {
    return RemoveEmblem.success({ conference: await this.mastheads.removeEmblem(viewer, conferenceId) });
  }
}
