import type { GraphQLResolveInfo } from "graphql";
import { Ctx, Info, Resolver } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { InvalidInput, NotEntitled, NotFound } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { Conference } from "../../conference/conference.entity.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { changeConference } from "./change-conference.js";
import { changeRules } from "../change-rules.js";
import { ChangeConferenceInput, CreateConferenceInput, ReopenConferenceInput } from "./conference-details.inputs.js";
import { CONSEQUENCES } from "../consequences.types.js";
import type { CreateConferenceService } from "./create-conference.service.js";
import { reopenConference } from "../reopening/reopen.js";
import { ChangeRulesInput } from "../rules.inputs.js";
import { FOR_SECRETARIAT, REFUSALS } from "../structure-results.js";
import type { StructureService } from "../structure.service.js";

const TOKENS = {
  accessToken: [
    String,
    "Send this token from now on, to act as the secretariat. It is valid for ten minutes. Selecting it signs in under the rules of `continueAsSecretariat`, and the audit trail records that. A retry gives new tokens, or null once the first access code was replaced or has expired.",
    "nullable",
  ],
  accessTokenExpiresAt: [Date, "When the access token expires; null if `accessToken` is null.", "nullable"],
  refreshToken: [String, "The token for `refreshSession`; null if `accessToken` is null.", "nullable"],
} as const;

const CreateConference = mutationResult(
  "createConference",
  "The conference was created.",
  {
    conference: [
      Conference,
      "The new conference. The administrator takes no part in it, and sees none of its round tables.",
    ],
    accessCode: [
      String,
      "The access code of its secretariat, for `signIn`. It can be read only in this response. A retry with the same `idempotencyKey` gives null: use `accessToken` then.",
      "nullable",
    ],
    ...TOKENS,
  },
  { only: [NotFound, NotEntitled, InvalidInput] },
);

const ChangeConference = mutationResult(
  "changeConference",
  "The conference was changed or, in a dry run, could be.",
  { conference: [Conference, "The conference with its new details."], consequences: CONSEQUENCES },
  REFUSALS,
);

const ChangeRules = mutationResult(
  "changeRules",
  "The conference has the rules or, in a dry run, could have them.",
  { ruleSet: [RuleSet, "The new rules."], consequences: CONSEQUENCES },
  REFUSALS,
);

const ReopenConference = mutationResult(
  "reopenConference",
  "The conference is IN_SESSION again.",
  { conference: [Conference, "The conference."] },
  REFUSALS,
);

/** Creating a conference, and changing its details and rules. */
@Resolver()
export class ConferenceDetailsMutations {
  constructor(
    private readonly structure: StructureService,
    private readonly conferences: CreateConferenceService,
  ) {}

  @mutation(
    CreateConference,
    "Creates a conference with one member of the secretariat, who adds everything else with the returned tokens, or after signing in with the returned code. The code expires 14 days after the last day, but not earlier than 14 days from now. Only administrators of the server may do this.",
  )
  async createConference(
    @input(CreateConferenceInput) input: CreateConferenceInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ) {
    const created = await this.conferences.create(viewer, input);
    const signedIn = await this.conferences.signInIfAsked(context, created.conference.id, info);
    const { accessToken = null, accessTokenExpiresAt = null, refreshToken = null } = signedIn ?? {};
    return CreateConference.success({ ...created, accessToken, accessTokenExpiresAt, refreshToken });
  }

  @mutation(
    ChangeConference,
    `Changes the title, theme, city, dates, time zone, languages or series of a conference, also after its close. ${FOR_SECRETARIAT}`,
  )
  async changeConference(@input(ChangeConferenceInput) input: ChangeConferenceInput, @currentViewer viewer: Viewer) {
    return this.structure.change(
      viewer,
      [Conference, input.conferenceId],
      async (change) =>
        ChangeConference.success({
          conference: await changeConference(change, input),
          consequences: change.consequences,
        }),
      input.dryRun,
    );
  }

  @mutation(
    ChangeRules,
    `Gives a conference a new version of its rules. They apply to later questions: earlier ballots and their further rounds keep theirs. ${FOR_SECRETARIAT}`,
  )
  async changeRules(@input(ChangeRulesInput) input: ChangeRulesInput, @currentViewer viewer: Viewer) {
    return this.structure.change(
      viewer,
      [Conference, input.conferenceId],
      async (change) =>
        ChangeRules.success({ ruleSet: await changeRules(change, input), consequences: change.consequences }),
      input.dryRun,
    );
  }

  @mutation(
    ReopenConference,
    `Undoes closeConference, unless its conclusions are published or followed up. Regions that waited for a split and closed with it are SUSPENDED again; other round tables stay as they are. ${FOR_SECRETARIAT}`,
  )
  async reopenConference(@input(ReopenConferenceInput) input: ReopenConferenceInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      ReopenConference.success({ conference: await reopenConference(change, input) }),
    );
  }
}
