import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { AgendaItemNotUnderDiscussion, NotPresent, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import type { FloorRequestService } from "./floor-request.service.js";
import { Intervention } from "./intervention.entity.js";
import { PointOfOrderPending, SpeakersListClosed } from "./speakers-list.errors.js";
import {
  CloseSpeakersListInput,
  OpenSpeakersListInput,
  RequestFloorInput,
  WithdrawRequestInput,
} from "./speakers-list.inputs.js";
import type { SpeakersListService } from "./speakers-list.service.js";

const OpenSpeakersList = mutationResult(
  "openSpeakersList",
  "The speakers' list is open for requests.",
  { agendaItem: [AgendaItem, "The agenda item with its speakers' list."] },
  [InvalidInput, RoundTableNotOpen, AgendaItemNotUnderDiscussion],
);

const CloseSpeakersList = mutationResult("closeSpeakersList", "The speakers' list is closed for requests.", {
  agendaItem: [AgendaItem, "The agenda item with its speakers' list."],
});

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
  ],
);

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
  async openSpeakersList(@input(OpenSpeakersListInput) input: OpenSpeakersListInput, @currentViewer viewer: Viewer) {
    return OpenSpeakersList.success({ agendaItem: await this.lists.open(viewer, input) });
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
    "Requests the floor for the viewer's delegation, or for the one that staff name. A point of order interrupts the current speaker at once.",
  )
  async requestFloor(@input(RequestFloorInput) input: RequestFloorInput, @currentViewer viewer: Viewer) {
    return RequestFloor.success({ intervention: await this.requests.request(viewer, input) });
  }

  @mutation(
    WithdrawRequest,
    "Withdraws a request for the floor. Only the delegation that made the request may do this, and staff if they entered it.",
  )
  async withdrawRequest(@input(WithdrawRequestInput) input: WithdrawRequestInput, @currentViewer viewer: Viewer) {
    return WithdrawRequest.success({ intervention: await this.requests.withdraw(viewer, input) });
  }
}
