import { Field, ID, InputType } from "type-graphql";

@InputType({ description: "Input for starting the discussion of an agenda item." })
export class TakeUpAgendaItemInput {
  @Field(() => ID, { description: "The agenda item. It must be PENDING." })
  agendaItemId!: string;
}

@InputType({ description: "Input for closing an agenda item." })
export class CloseAgendaItemInput {
  @Field(() => ID, { description: "The agenda item. It must be UNDER_DISCUSSION." })
  agendaItemId!: string;
}

@InputType({ description: "Input for deferring an agenda item." })
export class DeferAgendaItemInput {
  @Field(() => ID, { description: "The agenda item. It must be UNDER_DISCUSSION." })
  agendaItemId!: string;
}

@InputType({ description: "Input for suspending the discussion of an agenda item." })
export class SuspendAgendaItemInput {
  @Field(() => ID, { description: "The agenda item. It must be UNDER_DISCUSSION." })
  agendaItemId!: string;
}

@InputType({ description: "Input for reopening an agenda item." })
export class ReopenAgendaItemInput {
  @Field(() => ID, { description: "The agenda item. It must be CLOSED or DEFERRED." })
  agendaItemId!: string;
}
