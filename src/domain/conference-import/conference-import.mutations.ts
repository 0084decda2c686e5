import { Field, ID, ObjectType, Resolver } from "type-graphql";
import { InvalidInput, NotEntitled } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Conference } from "../conference/conference.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { ConferenceFileRejected, EditionExists } from "./conference-import.errors.js";
import { ImportConferenceInput } from "./conference-import.inputs.js";
import type { ConferenceImportService } from "./conference-import.service.js";
import { ConferencePreview } from "./conference-import.types.js";
import type { IssuedAccess } from "./conference-loader.service.js";

@ObjectType("IssuedAccess", {
  description: "A participant of an imported conference with the new access code.",
})
@guard(inherited)
export class IssuedAccessObject {
  @Field(() => ID, { description: "Identifier of the person's participation." })
  participationId: string;

  @Field(() => String, { nullable: true, description: "The `ref` of the person in the file; null if it has none." })
  ref: string | null;

  @Field(() => String, { description: "Name of the person." })
  name: string;

  @Field(() => String, {
    description: "The roles of the person as English text, for example “Head of delegation, Zambia”.",
  })
  role: string;

  @Field(() => String, { description: "The access code. It is secret: give it only to its owner." })
  accessCode: string;

  @Field(() => Date, { description: "When the code expires." })
  expiresAt: Date;

  constructor({ participationId, ref, name, role, code, expiresAt }: IssuedAccess) {
    this.participationId = participationId;
    this.ref = ref;
    this.name = name;
    this.role = role;
    this.accessCode = code;
    this.expiresAt = expiresAt;
  }
}

const ImportConference = mutationResult(
  "importConference",
  "The conference was imported or, in a dry run, could be imported.",
  {
    conference: [Conference, "The new conference; null in a dry run.", "nullable"],
    access: [
      [IssuedAccessObject],
      "The first member of the secretariat in the file, with an access code. Only the secretariat can issue all other codes, with `issueAccessCodes`. The list is empty in a dry run, if the file names no secretariat, or if the request is repeated with the same `idempotencyKey`.",
    ],
    preview: [
      ConferencePreview,
      "A summary of the conference that an import would create; null unless this was a dry run.",
      "nullable",
    ],
  },
  { only: [NotEntitled, ConferenceFileRejected, EditionExists, InvalidInput] },
);

@Resolver()
export class ConferenceImportMutations {
  constructor(private readonly imports: ConferenceImportService) {}

  @mutation(
    ImportConference,
    "Creates a conference from a conference file and returns the access code of its secretariat, which issues the codes of all others. The code can be read only in this response. It expires 14 days after the last day of the conference, but not earlier than 14 days from now. Only administrators of the server may do this.",
  )
  async importConference(@input(ImportConferenceInput) input: ImportConferenceInput, @currentViewer viewer: Viewer) {
    if (input.dryRun) {
      const preview = await this.imports.preview(viewer, input);
      return ImportConference.success({ conference: null, access: [], preview });
    }
    const { conference, access } = await this.imports.import(viewer, input);
    return ImportConference.success({
      conference,
      access: access.map((one) => new IssuedAccessObject(one)),
      preview: null,
    });
  }
}
