import { actorForEveryone, actorForNobody } from "../round-table/actor.policy.js";
import { roundTableEvent } from "../round-table/round-table-event.js";
import { SittingEvent } from "../round-table/round-table.events.js";

@roundTableEvent(
  "AGENDA_CHANGED",
  actorForEveryone,
  "The agenda was changed: items were added, changed, moved or removed.",
)
export class AgendaChangedEvent extends SittingEvent {}

@roundTableEvent(
  "PROGRAMME_CHANGED",
  actorForNobody,
  "Sittings of this round table or of the plenary, or sittings for everybody, were added, moved or cancelled. Query `Conference.sittings` again.",
)
export class ProgrammeChangedEvent extends SittingEvent {}
