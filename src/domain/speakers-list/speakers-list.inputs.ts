import { Field, ID, InputType, Int } from "type-graphql";
import { InterventionKind } from "./speakers-list.enums.js";

@InputType({ description: "Input for opening a speakers' list." })
export class OpenSpeakersListInput {
  @Field(() => ID, { description: "The agenda item." })
  agendaItemId!: string;

  @Field(() => Int, {
    nullable: true,
    description:
      "Time limit for a statement or question in seconds, 1 to 3600. If omitted, the list keeps its previous limit, or gets that of the rule set when it is opened for the first time.",
  })
  seconds?: number | null;

  @Field(() => Boolean, {
    nullable: true,
    description:
      "True gives the limit also to the statements, questions and explanations of vote that are QUEUED, in place of their own limit and its extensions. Otherwise they keep theirs.",
  })
  appliesToWaiting?: boolean | null;
}

@InputType({ description: "Input for closing a speakers' list." })
export class CloseSpeakersListInput {
  @Field(() => ID, { description: "The agenda item." })
  agendaItemId!: string;
}

@InputType({ description: "Input for requesting the floor." })
export class RequestFloorInput {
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

  @Field(() => ID, {
    nullable: true,
    description:
      "For staff: the member or observer delegation that asks in the room. The same rules apply as to its own request. If it is not present, a request of the facilitator, a vice-chair or the secretariat checks it in.",
  })
  onBehalfOfId?: string | null;
}

@InputType({ description: "Input for withdrawing a request for the floor." })
export class WithdrawRequestInput {
  @Field(() => ID, {
    description: "The intervention. It must be QUEUED or CALLED, or be a point of order without a ruling.",
  })
  interventionId!: string;

  @Field(() => ID, {
    nullable: true,
    description: "For staff: the delegation of a request that staff have entered, and now take back.",
  })
  onBehalfOfId?: string | null;
}
