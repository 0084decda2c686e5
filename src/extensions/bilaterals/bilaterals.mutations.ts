import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, notRepeatable } from "../../platform/graphql/mutation.js";
import { confidential } from "../../platform/monitoring/operation.js";
import { Conference } from "../../domain/conference/conference.entity.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import type { ArrangementService } from "./arrangement.service.js";
import { BilateralArrangement } from "./bilateral-arrangement.entity.js";
import { type BilateralRequestService, MAXIMUM_MUSTS, MAXIMUM_REQUESTS } from "./bilateral-request.service.js";
import {
  AnswerBilateralRequestInput,
  ArrangeBilateralMeetingsInput,
  RequestBilateralMeetingInput,
  WithdrawBilateralRequestInput,
} from "./bilaterals.inputs.js";

const REPRESENTATIVES_ONLY = "Only heads of delegation and alternates may do this.";

/** Declares the result of a mutation on a request. */
const requestResult = (name: string, description: string) =>
  mutationResult(
    name,
    description,
    { conference: [Conference, "The conference with the requests of the viewer's delegation."] },
    [InvalidInput, InvalidState],
  );

const RequestBilateralMeeting = requestResult(
  "requestBilateralMeeting",
  "The request is recorded. If the other delegation had already asked, its request is accepted.",
);

const AnswerBilateralRequest = requestResult("answerBilateralRequest", "The answer is recorded.");

const WithdrawBilateralRequest = requestResult("withdrawBilateralRequest", "The request does not exist any more.");

const ArrangeBilateralMeetings = mutationResult(
  "arrangeBilateralMeetings",
  "The meetings have times and tables.",
  {
    conference: [Conference, "The conference."],
    arrangement: [BilateralArrangement, "How many of the requested meetings were arranged."],
  },
  [InvalidState],
);

/** Mutations on bilateral meetings: two delegations agree to meet, and the secretariat arranges all meetings together. */
@Resolver()
export class BilateralMutations {
  constructor(
    private readonly requests: BilateralRequestService,
    private readonly arrangements: ArrangementService,
  ) {}

  @mutation(
    RequestBilateralMeeting,
    `Asks another delegation for a bilateral meeting, or accepts its request if it has already asked. A repetition can change the priority. A delegation can ask ${MAXIMUM_REQUESTS} others, ${MAXIMUM_MUSTS} of them with the priority MUST. It publishes no event. ${REPRESENTATIVES_ONLY}`,
  )
  @confidential
  async requestBilateralMeeting(
    @input(RequestBilateralMeetingInput) { delegationId, priority }: RequestBilateralMeetingInput,
    @currentViewer viewer: Viewer,
  ) {
    return RequestBilateralMeeting.success({ conference: await this.requests.ask(viewer, delegationId, priority) });
  }

  @mutation(
    AnswerBilateralRequest,
    `Accepts or declines the request of another delegation. The answer can change at any time; declining cancels a meeting that was arranged. It publishes no event. ${REPRESENTATIVES_ONLY}`,
  )
  @confidential
  async answerBilateralRequest(
    @input(AnswerBilateralRequestInput) { delegationId, isAccepted }: AnswerBilateralRequestInput,
    @currentViewer viewer: Viewer,
  ) {
    return AnswerBilateralRequest.success({ conference: await this.requests.answer(viewer, delegationId, isAccepted) });
  }

  @mutation(
    WithdrawBilateralRequest,
    `Withdraws a request of the viewer's delegation, which also cancels a meeting that was arranged. A request that was declined cannot be withdrawn. It publishes no event. ${REPRESENTATIVES_ONLY}`,
  )
  @confidential
  async withdrawBilateralRequest(
    @input(WithdrawBilateralRequestInput) { delegationId }: WithdrawBilateralRequestInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawBilateralRequest.success({ conference: await this.requests.withdraw(viewer, delegationId) });
  }

  @notRepeatable("each call runs the solver again, outside of a transaction")
  @mutation(
    ArrangeBilateralMeetings,
    "Gives the accepted requests times and tables: first as many as possible with the priority MUST, then as many as possible of all. Meetings that already have a time keep it if this costs no other meeting. It takes up to 30 seconds and publishes no event. Only the secretariat may do this, and learns only totals.",
  )
  async arrangeBilateralMeetings(
    @input(ArrangeBilateralMeetingsInput) { conferenceId }: ArrangeBilateralMeetingsInput,
    @currentViewer viewer: Viewer,
  ) {
    return ArrangeBilateralMeetings.success(await this.arrangements.arrange(viewer, conferenceId));
  }
}
