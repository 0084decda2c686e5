import { type EventClass, kindOf, type Payload } from "../../event-log/declared-event.js";
import * as comments from "../../domain/comments/comment.events.js";
import { ConferenceClosedEvent } from "../../domain/conference/conference.events.js";
import { CorrigendumIssuedEvent } from "../../domain/corrigenda/corrigendum.events.js";
import * as forwarding from "../../domain/forwarding/forwarding.events.js";
import { AgendaChangedEvent } from "../../domain/programme/programme.events.js";
import * as texts from "../../domain/recommendation/recommendation.events.js";
import { RoundTableCancelledEvent } from "../../domain/round-table/round-table.events.js";
import * as structure from "../../domain/structure/structure.events.js";

/** An event of which a webhook receives only ids. Words can be erased, but a delivery cannot be taken back. */
export interface Change {
  readonly kind: string;
  /** The keys of the event's payload that are sent. */
  readonly idKeys: readonly string[];
  readonly description: string;
}

const ROUND_TABLE_CHANGES: readonly Change[] = [
  change(texts.RecommendationProposedEvent, ["recommendationId"], "A text was proposed."),
  change(texts.RecommendationRevisedEvent, ["recommendationId"], "A text has a new version, also by an amendment."),
  change(texts.RecommendationWithdrawnEvent, ["recommendationId"], "A text was withdrawn."),
  change(texts.RecommendationTakenUpEvent, ["recommendationId"], "A withdrawn text was taken up again."),
  change(texts.RecommendationRemovedEvent, ["recommendationId"], "A text was removed. Stop showing it."),
  change(
    forwarding.RecommendationReceivedEvent,
    ["recommendationId"],
    "The plenary received its copy of a forwarded text.",
  ),
  change(forwarding.RecommendationsMergedEvent, ["recommendationId", "sourceIds"], "Texts were merged into a new one."),
  change(CorrigendumIssuedEvent, ["corrigendumId", "recommendationId"], "An adopted text has a new corrigendum."),
  change(comments.CommentPostedEvent, ["commentId", "recommendationId"], "A comment or a reply was posted."),
  change(comments.CommentEditedEvent, ["commentId", "recommendationId"], "A comment was edited."),
  change(
    comments.CommentWithdrawnEvent,
    ["commentId", "recommendationId"],
    "A comment was withdrawn. Stop showing it.",
  ),
  change(structure.RoundTableReopenedEvent, [], "A closed round table is suspended, and can be resumed."),
  change(structure.RoundTableCreatedEvent, [], "The secretariat created a round table."),
  change(structure.RoundTableChangedEvent, [], "A round table that is not cancelled has another title or code."),
  change(RoundTableCancelledEvent, [], "A round table was cancelled."),
  change(structure.SeatsChangedEvent, ["seatedIds", "unseatedIds"], "Delegations received or lost a seat."),
  change(AgendaChangedEvent, [], "Agenda items were added, changed, moved or removed."),
];

/** These are read from the topic of the conference: it has each of them once, even if there is no round table. */
export const CONFERENCE_CHANGES: readonly Change[] = [
  change(structure.RoundTablesChangedEvent, [], "A round table was created or removed, or has other seats."),
  change(structure.ConferenceChangedEvent, [], "Details of the conference, such as its title or dates, were changed."),
  change(ConferenceClosedEvent, [], "The conference was closed."),
  change(structure.ConferenceReopenedEvent, [], "The conference is in session again."),
  change(structure.RulesChangedEvent, ["ruleSetId"], "The conference has new rules."),
  change(structure.RegionCreatedEvent, ["regionId"], "A region was created."),
  change(structure.RegionChangedEvent, ["regionId"], "A region has other names or another code."),
  change(structure.RegionRemovedEvent, ["regionId"], "A region was removed."),
  change(structure.DelegationsAddedEvent, ["delegationIds"], "Delegations joined the conference."),
  change(structure.DelegationChangedEvent, ["delegationIds"], "A delegation has another region or other names."),
  change(structure.DelegationWithdrawnEvent, ["delegationIds"], "A delegation left the conference."),
  change(structure.StaffAddedEvent, ["participationId"], "A person joined the staff."),
  change(structure.StaffChangedEvent, ["participationId"], "A person joined or left the secretariat."),
  change(structure.StaffRemovedEvent, ["participationId"], "A person left the staff."),
];

/** All changes by their kind. */
export const CHANGES: ReadonlyMap<string, Change> = new Map(
  [...ROUND_TABLE_CHANGES, ...CONFERENCE_CHANGES].map((entry) => [entry.kind, entry]),
);

/** The compiler accepts only keys that the event declares, and only those of ids. */
function change<Own extends Payload>(
  Class: EventClass<Own>,
  idKeys: readonly NoInfer<Extract<keyof Own, `${string}Id` | `${string}Ids`>>[],
  description: string,
): Change {
  return { kind: kindOf(Class), idKeys, description: `${description} Only ids are sent.` };
}
