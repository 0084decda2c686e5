import { Field, ID } from "type-graphql";
import { DeclaredEvent, eventKind } from "../../event-log/declared-event.js";
import { actorForNobody } from "../round-table/actor.policy.js";
import { RoundTableEvent, roundTableEvent } from "../round-table/round-table-event.js";

/** It has only the id, because names can be erased and events cannot. */
@roundTableEvent(
  "PERSON_RENAMED",
  actorForNobody,
  "The name of a person who can be seen at this round table was corrected. Query it again.",
)
export class PersonRenamedEvent extends RoundTableEvent<{ participationId: string }> {
  @Field(() => ID, { description: "The id of the person's participation." })
  participationId(): string {
    return this.payload.participationId;
  }
}

// The other events are published in the topic of the conference. Only the audit trail reads it.

export type RecordPayload = { recordId: string; subjectId: string };

@eventKind("NAME_CORRECTED")
export class NameCorrectedEvent extends DeclaredEvent<RecordPayload> {}

@eventKind("PERSON_ANONYMISED", { isSigned: true })
export class PersonAnonymisedEvent extends DeclaredEvent<RecordPayload> {}

@eventKind("TEXT_ERASED", { isSigned: true })
export class TextErasedEvent extends DeclaredEvent<RecordPayload> {}
