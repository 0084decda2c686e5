import { type ClassType, Ctx, Extensions, Int, Mutation, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, notRepeatable, returnDomainErrors } from "../../platform/graphql/mutation.js";
import { anyone, guard } from "../../platform/graphql/policy.js";
import { Conference } from "../conference/conference.entity.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { Participation } from "../conference/participation.entity.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { FOR_SECRETARIAT, REFUSALS } from "../structure/structure-results.js";
import type { StructureService } from "../structure/structure.service.js";
import { admitWithoutDevice } from "./admit-without-device.js";
import { admit } from "./admit.js";
import type { AskingService } from "./asking.service.js";
import { changeCountry } from "./change-country.js";
import { JoinRequest } from "./join-request.entity.js";
import { JoiningRefused } from "./joining.errors.js";
import {
  AdmitJoinRequestsInput,
  AdmitWithoutDeviceInput,
  AskToJoinInput,
  ChangeCountryInput,
  CloseJoiningInput,
  RemoveStarterSecretInput,
  OpenJoiningInput,
  RefuseJoinRequestsInput,
  StartRoundTableInput,
  UndoJoinAdmissionsInput,
} from "./joining.inputs.js";
import { JOINING_LIMITS } from "./joining.rules.js";
import { OwnJoinRequest } from "./joining.types.js";
import { closeJoining, openJoining } from "./open-joining.js";
import { refuseRequests } from "./refuse-requests.js";
import type { StartRoundTableService } from "./start-round-table.service.js";
import type { StarterService } from "./starter.service.js";
import { undoAdmissions } from "./undo-admissions.js";

const StartRoundTable = mutationResult(
  "startRoundTable",
  "The round table is SCHEDULED, and joining is open. These fields show what its chair sees.",
  {
    conference: [Conference, "The new conference. `joining` has the code for the QR code."],
    roundTable: [RoundTable, "Its only round table, which is the plenary."],
    viewer: [ViewerObject, "The chair."],
    accessToken: [String, "Send this token from now on, to act as secretariat and chair. It is valid for ten minutes."],
    accessTokenExpiresAt: [Date, "When the access token expires."],
    refreshToken: [String, "The token for `refreshSession`."],
    accessCode: [
      String,
      "The access code of the chair, for further sign-ins. It can be read only in this response; a retry with the same `idempotencyKey` gives null.",
      "nullable",
    ],
  },
  [InvalidInput],
);

const RemoveStarterSecret = mutationResult("removeStarterSecret", "The secret no longer works.", {
  meetingCount: [Int, "How many meetings it had."],
});

const CONFERENCE = { conference: [Conference, "The conference, with its `joining`."] } as const;
const OpenJoining = mutationResult("openJoining", "People can ask to join.", CONFERENCE, REFUSALS);
const CloseJoining = mutationResult("closeJoining", "Nobody else can ask to join.", CONFERENCE, REFUSALS);

const AskToJoin = mutationResult(
  "askToJoin",
  "The secretariat sees the request, or has admitted it already.",
  {
    secret: [String, "Keep it on the device, and show it to nobody. `joinRequest` and later `signIn` take it."],
    joinRequest: [OwnJoinRequest, "The request."],
  },
  { only: [JoiningRefused, InvalidInput, InvalidState] },
);

const AdmitJoinRequests = mutationResult(
  "admitJoinRequests",
  "At least one of the people is admitted.",
  { joinRequests: [[JoinRequest], "Those of the requests that are admitted, the oldest first."], ...CONFERENCE },
  [InvalidInput, InvalidState],
);

const RefuseJoinRequests = mutationResult(
  "refuseJoinRequests",
  "None of the requests waits any more.",
  { refusedCount: [Int, "How many requests this has deleted."], ...CONFERENCE },
  [InvalidInput],
);

const UndoJoinAdmissions = mutationResult(
  "undoJoinAdmissions",
  "The people wait again.",
  { joinRequests: [[JoinRequest], "Those of the requests that still exist, the oldest first."], ...CONFERENCE },
  [InvalidInput, InvalidState],
);

const AdmitWithoutDevice = mutationResult(
  "admitWithoutDevice",
  "The country has a head.",
  { delegate: [Delegate, "The new head of delegation."] },
  [InvalidInput, InvalidState],
);

const ChangeCountry = mutationResult(
  "changeCountry",
  "The person is a delegate of the right country.",
  {
    delegate: [Delegate, "The person in the right delegation."],
    isAttendanceCorrected: [
      Boolean,
      "Whether this has taken the person's check-ins for the wrong country out of the attendance.",
    ],
  },
  [InvalidInput, InvalidState],
);

/** Starting a round table, and letting people join with their phones. */
@Resolver()
export class JoiningMutations {
  constructor(
    private readonly starting: StartRoundTableService,
    private readonly starters: StarterService,
    private readonly asking: AskingService,
    private readonly structure: StructureService,
  ) {}

  @Extensions({ oncePerOperation: true })
  @mutation(
    StartRoundTable,
    "Creates a conference with one round table, and opens joining. The caller goes on as its secretariat and chair, with the tokens of the result. The conference can grow like any other. Only administrators of the server may do this and, under `rotunda meeting`, a chair who sends the `starterSecret` of the own meeting. Allowed once per operation.",
  )
  async startRoundTable(
    @input(StartRoundTableInput) input: StartRoundTableInput,
    @currentViewer viewer: Viewer,
    @Ctx() context: Context,
  ) {
    const { signedIn, ...started } = await this.starting.start(viewer, input, context.clientAddress);
    context.signInAs(signedIn.viewer);
    return StartRoundTable.success({ ...started, ...signedIn, viewer: new ViewerObject(signedIn.viewer) });
  }

  @mutation(
    RemoveStarterSecret,
    "Ends a `starterSecret` for all its meetings. Send it before `signOut`. Everybody who has the secret may do this.",
  )
  async removeStarterSecret(
    @input(RemoveStarterSecretInput) input: RemoveStarterSecretInput,
    @currentViewer viewer: Viewer,
  ) {
    return RemoveStarterSecret.success({ meetingCount: await this.starters.remove(viewer, input.starterSecret) });
  }

  @mutation(
    OpenJoining,
    `Lets everybody with the joining code ask to join, or changes the terms while they can. The code gives no access. ${FOR_SECRETARIAT}`,
  )
  async openJoining(@input(OpenJoiningInput) input: OpenJoiningInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) => {
      await openJoining(change, input);
      return OpenJoining.success({ conference: change.conference });
    });
  }

  @mutation(CloseJoining, `Stops new requests. Those that wait can still be admitted. ${FOR_SECRETARIAT}`)
  async closeJoining(@input(CloseJoiningInput) input: CloseJoiningInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) => {
      await closeJoining(change);
      return CloseJoining.success({ conference: change.conference });
    });
  }

  @guard(anyone)
  @Extensions({ oncePerOperation: true })
  @notRepeatable("the sender has no account for a key, so only the same `secret` identifies a retry")
  @Mutation(() => AskToJoin.union as ClassType, {
    description: `Asks the secretariat to admit a person for a country, for an organisation or as a translator. Follow the request with \`joinRequest\`. It expires after ${JOINING_LIMITS.requestHours} hours. Does not require an access token. Allowed once per operation.`,
  })
  askToJoin(@input(AskToJoinInput) input: AskToJoinInput, @Ctx() context: Context): Promise<object> {
    return returnDomainErrors(async () => AskToJoin.success(await this.asking.ask(input, context.clientAddress)));
  }

  @mutation(
    AdmitJoinRequests,
    `Gives access to each device that has asked, by default as a new delegate. A new country gets a delegation, whose credentials this does not accept. Requests with an \`obstacle\` keep waiting; if that leaves none, it is refused. ${FOR_SECRETARIAT}`,
  )
  async admitJoinRequests(@input(AdmitJoinRequestsInput) input: AdmitJoinRequestsInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      AdmitJoinRequests.success({ joinRequests: await admit(change, input), conference: change.conference }),
    );
  }

  @mutation(
    AdmitWithoutDevice,
    `Adds a head of delegation who gets no access. A new country gets a delegation in its suggested region, which is refused during a ballot. \`admitJoinRequests\` can give the person a phone later. ${FOR_SECRETARIAT}`,
  )
  async admitWithoutDevice(
    @input(AdmitWithoutDeviceInput) input: AdmitWithoutDeviceInput,
    @currentViewer viewer: Viewer,
  ) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      AdmitWithoutDevice.success({ delegate: await admitWithoutDevice(change, input) }),
    );
  }

  @mutation(
    ChangeCountry,
    `Undoes the admission of a person, and admits the person for another country. Access and check-in stay, and appointments end. The wrong country leaves the attendance, unless it has acted or was eligible in a ballot. It is withdrawn if it came by joining and has nobody else. Refused while a round table of either country has an undeclared ballot. ${FOR_SECRETARIAT}`,
  )
  async changeCountry(@input(ChangeCountryInput) input: ChangeCountryInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Participation, input.participationId], async (change) =>
      ChangeCountry.success(await changeCountry(change, input)),
    );
  }

  @mutation(
    RefuseJoinRequests,
    `Deletes waiting requests with their names. The people can ask again. ${FOR_SECRETARIAT}`,
  )
  async refuseJoinRequests(
    @input(RefuseJoinRequestsInput) input: RefuseJoinRequestsInput,
    @currentViewer viewer: Viewer,
  ) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      RefuseJoinRequests.success({ refusedCount: await refuseRequests(change, input), conference: change.conference }),
    );
  }

  @mutation(
    UndoJoinAdmissions,
    `Within ${JOINING_LIMITS.undoMinutes} minutes of their admission, withdraws and anonymises people, and lets their requests wait again. A delegation that came with one of them and has nobody else is withdrawn too, which is refused during a ballot. Somebody who had only got a new phone stays, without access, and must ask again. ${FOR_SECRETARIAT}`,
  )
  async undoJoinAdmissions(
    @input(UndoJoinAdmissionsInput) input: UndoJoinAdmissionsInput,
    @currentViewer viewer: Viewer,
  ) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      UndoJoinAdmissions.success({ joinRequests: await undoAdmissions(change, input), conference: change.conference }),
    );
  }
}
