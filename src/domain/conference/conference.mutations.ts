import { Field, ID, Int, ObjectType, Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, NEW_SECRET, notRepeatable } from "../../platform/graphql/mutation.js";
import { guard, inherited } from "../../platform/graphql/policy.js";
import type { IssuedCode } from "../identity/access-code.service.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import type { BadgeCode, ConferenceAccessCodeService } from "./access/access-codes.service.js";
import { Conference } from "./conference.entity.js";
import {
  CloseConferenceInput,
  IssueAccessCodeInput,
  IssueAccessCodesInput,
  OpenConferenceInput,
  ReissueAccessCodeInput,
  RevokeAccessCodesInput,
} from "./conference.inputs.js";
import type { ConferenceService } from "./conference.service.js";
import { Participation } from "./participation.entity.js";

@ObjectType({ description: "A newly issued access code and its owner." })
@guard(inherited)
export class IssuedAccessCode {
  @Field(() => Participation, { description: "The owner of the code." })
  participation: Participation;
  @Field(() => ID, { description: "Identifier of the code. It is not secret." })
  accessCodeId: string;
  @Field(() => String, { description: "The access code. It is secret: give it only to its owner." })
  accessCode: string;
  @Field(() => Date, { description: "When the code expires." })
  expiresAt: Date;
  constructor({ participation, id, code, expiresAt }: BadgeCode) {
    this.participation = participation;
    this.accessCodeId = id;
    this.accessCode = code;
    this.expiresAt = expiresAt;
  }
}

const OpenConference = mutationResult(
  "openConference",
  "The conference was opened.",
  { conference: [Conference, "The conference."] },
  [InvalidState],
);

const CloseConference = mutationResult(
  "closeConference",
  "The conference was closed.",
  { conference: [Conference, "The conference."] },
  [InvalidState],
);

const ISSUED_CODE = {
  accessCodeId: [ID, "Identifier of the code. It is not secret."],
  accessCode: [String, "The access code. It is secret: give it only to its owner."],
  expiresAt: [Date, "When the code expires."],
} as const;

const IssueAccessCode = mutationResult(
  "issueAccessCode",
  "A new access code was issued. It can be read only in this response.",
  ISSUED_CODE,
  [InvalidInput],
);

const IssueAccessCodes = mutationResult(
  "issueAccessCodes",
  "Each person received a new access code. The codes can be read only in this response.",
  { codes: [[IssuedAccessCode], "The codes, in the order of `participationIds`."] },
  [InvalidInput],
);

const ReissueAccessCode = mutationResult(
  "reissueAccessCode",
  "A new access code replaced all earlier ones. It can be read only in this response.",
  ISSUED_CODE,
  [InvalidInput],
);

const RevokeAccessCodes = mutationResult(
  "revokeAccessCodes",
  "The access codes of the person were revoked and the sign-ins made with them ended.",
  { revokedCount: [Int, "Number of codes that were revoked."] },
);

/** Opening and closing a conference, and the access codes of its participants. */
@Resolver()
export class ConferenceMutations {
  constructor(
    private readonly conferences: ConferenceService,
    private readonly access: ConferenceAccessCodeService,
  ) {}

  @mutation(OpenConference, "Opens a conference. Only its secretariat may do this.")
  async openConference(
    @input(OpenConferenceInput) { conferenceId }: OpenConferenceInput,
    @currentViewer viewer: Viewer,
  ) {
    return OpenConference.success({ conference: await this.conferences.open(viewer, conferenceId) });
  }

  @mutation(
    CloseConference,
    "Closes a conference. All participants can then read the texts that the plenary has endorsed, or, after publishConclusions, those in the published document. Closing does not publish that document. Suspended regions that have only met in splits close with the conference. Only the secretariat of the conference may do this.",
  )
  async closeConference(
    @input(CloseConferenceInput) { conferenceId }: CloseConferenceInput,
    @currentViewer viewer: Viewer,
  ) {
    return CloseConference.success({ conference: await this.conferences.close(viewer, conferenceId) });
  }

  @notRepeatable(NEW_SECRET)
  @mutation(IssueAccessCode, "Issues an additional access code to a participant. Only the secretariat may do this.")
  async issueAccessCode(
    @input(IssueAccessCodeInput) { participationId, expiresAt }: IssueAccessCodeInput,
    @currentViewer viewer: Viewer,
  ) {
    return IssueAccessCode.success(issuedCode(await this.access.issue(viewer, participationId, expiresAt)));
  }

  @notRepeatable(NEW_SECRET)
  @mutation(
    IssueAccessCodes,
    "Issues access codes to several participants, for example for their badges. If one of them cannot get a code, none does. Only the secretariat may do this.",
  )
  async issueAccessCodes(@input(IssueAccessCodesInput) input: IssueAccessCodesInput, @currentViewer viewer: Viewer) {
    const codes = await this.access.issueMany(viewer, input);
    return IssueAccessCodes.success({ codes: codes.map((code) => new IssuedAccessCode(code)) });
  }

  @notRepeatable(NEW_SECRET)
  @mutation(
    ReissueAccessCode,
    "Replaces all access codes and the identity link of a participant with a new code and ends the person's sign-ins, except the one that sends this request. API tokens and webhooks that the person has created end too. Only the secretariat may do this.",
  )
  async reissueAccessCode(
    @input(ReissueAccessCodeInput) { participationId, expiresAt }: ReissueAccessCodeInput,
    @currentViewer viewer: Viewer,
  ) {
    return ReissueAccessCode.success(issuedCode(await this.access.reissue(viewer, participationId, expiresAt)));
  }

  @mutation(
    RevokeAccessCodes,
    "Revokes all access codes and the identity link of a participant and ends the person's sign-ins. API tokens and webhooks that the person has created end too. Only the secretariat may do this.",
  )
  async revokeAccessCodes(
    @input(RevokeAccessCodesInput) { participationId }: RevokeAccessCodesInput,
    @currentViewer viewer: Viewer,
  ) {
    return RevokeAccessCodes.success({ revokedCount: await this.access.revokeAll(viewer, participationId) });
  }
}

function issuedCode({ id, code, expiresAt }: IssuedCode): {
  accessCodeId: string;
  accessCode: string;
  expiresAt: Date;
} {
  return { accessCodeId: id, accessCode: code, expiresAt };
}
