import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItem } from "../round-table/agenda-item.entity.js";
import { AgendaItemNotUnderDiscussion, NotPresent, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import type { FloorRequestService } from "./floor-request.service.js";
import { Intervention } from "./intervention.entity.js";
import { InterventionKind } from "./speakers-list.enums.js";
import { PointOfOrderPending, SpeakersListClosed } from "./speakers-list.errors.js";
import type { SpeakersListService } from "./speakers-list.service.js";

@InputType({ description: "Input for opening a speakers' list." })
class OpenSpeakersListInput {
  @Field(() => ID, { description: "The agenda item." })
  agendaItemId!: string;

  @Field(() => Int, {
    nullable: true,
    description:
      "Time limit for a statement or question in seconds, 1 to 3600. If omitted, the list keeps its previous limit, or gets that of the rule set when it is opened for the first time.",
  })
  seconds?: number | null;
}

const OpenSpeakersList = mutationResult(
  "openSpeakersList",
  "The speakers' list is open for requests.",
  { agendaItem: [AgendaItem, "The agenda item with its speakers' list."] },
  [InvalidInput, RoundTableNotOpen, AgendaItemNotUnderDiscussion],
);

@InputType({ description: "Input for closing a speakers' list." })
class CloseSpeakersListInput {
  @Field(() => ID, { description: "The agenda item." })
  agendaItemId!: string;
}

const CloseSpeakersList = mutationResult("closeSpeakersList", "The speakers' list is closed for requests.", {
  agendaItem: [AgendaItem, "The agenda item with its speakers' list."],
});

@InputType({ description: "Input for requesting the floor." })
export class RequestFloorInput extends RetryableInput {
  @Field(() => ID, { description: "The agenda item to speak on." })
  agendaItemId!: string;

  @Field(() => InterventionKind, { description: "The kind of intervention." })
  kind!: InterventionKind;

  @Field(() => ID, {
    nullable: true,
    description:
      "The recommendation to be voted on. Required for EXPLANATION_OF_VOTE_BEFORE and not allowed for other kinds.",
  })
  recommendationId?: string | null;

  @Field(() => ID, {
    nullable: true,
    description: "The ballot. Required for EXPLANATION_OF_VOTE_AFTER, and for POINT_OF_ORDER while a ballot is open.",
  })
  ballotId?: string | null;
}

const RequestFloor = mutationResult(
  "requestFloor",
  "The delegation is on the speakers' list, or its point of order was raised.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [
    InvalidInput,
    InvalidState,
    RoundTableNotOpen,
    AgendaItemNotUnderDiscussion,
    NotPresent,
    SpeakersListClosed,
    PointOfOrderPending,
    IdempotencyConflict,
  ],
);

@InputType({ description: "Input for withdrawing a request for the floor." })
class WithdrawRequestInput {
  @Field(() => ID, {
    description: "The intervention. It must be QUEUED or CALLED, or be a point of order without a ruling.",
  })
  interventionId!: string;
}

const WithdrawRequest = mutationResult(
  "withdrawRequest",
  "The request was withdrawn.",
  { intervention: [Intervention, "The intervention, in its new state."] },
  [InvalidState],
);

/** Opening and closing speakers' lists, and requests for the floor. */
@Resolver()
export class SpeakersListMutations {
  constructor(
    private readonly lists: SpeakersListService,
    private readonly requests: FloorRequestService,
  ) {}

  @mutation(
    OpenSpeakersList,
    "Opens the speakers' list of an agenda item. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async openSpeakersList(
    @input(OpenSpeakersListInput) { agendaItemId, seconds }: OpenSpeakersListInput,
    @currentViewer viewer: Viewer,
  ) {
    return OpenSpeakersList.success({ agendaItem: await this.lists.open(viewer, agendaItemId, seconds ?? null) });
  }

  @mutation(
    CloseSpeakersList,
    "Closes the speakers' list of an agenda item. Delegations on the list keep their turn. Only the facilitator, a vice-chair or the secretariat may do this.",
  )
  async closeSpeakersList(
    @input(CloseSpeakersListInput) { agendaItemId }: CloseSpeakersListInput,
    @currentViewer viewer: Viewer,
  ) {
    return CloseSpeakersList.success({ agendaItem: await this.lists.close(viewer, agendaItemId) });
  }

  @mutation(
    RequestFloor,
    "Requests the floor for the viewer's delegation. A point of order interrupts the current speaker at once.",
  )
  async requestFloor(@input(RequestFloorInput) input: RequestFloorInput, @currentViewer viewer: Viewer) {
    return RequestFloor.success({ intervention: await this.requests.request(viewer, input) });
  }

  @mutation(
    WithdrawRequest,
    "Withdraws a request for the floor. Only the delegation that made the request may do this.",
  )
  async withdrawRequest(
    @input(WithdrawRequestInput) { interventionId }: WithdrawRequestInput,
    @currentViewer viewer: Viewer,
  ) {
    return WithdrawRequest.success({ intervention: await this.requests.withdraw(viewer, interventionId) });
  }
}
