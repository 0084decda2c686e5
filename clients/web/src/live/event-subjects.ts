import type { RoundTableEventsSubscription } from "../api/generated/types.js";

export type RoundTableEvent = RoundTableEventsSubscription["roundTableEvents"];

/** Returns the id of the text that an event is about: of the text itself, an amendment, or the state of a ballot on either. */
export function textIdOf(event: RoundTableEvent): string | undefined {
  if ("recommendation" in event) return event.recommendation.id;
  if ("amendment" in event) return event.amendment.recommendation.id;
  return "ballot" in event && "recommendation" in event.ballot ? event.ballot.recommendation.id : undefined;
}

/** Returns a `changedBy` that accepts the events whose type matches. */
export const ofType =
  (types: RegExp) =>
  (event: RoundTableEvent): boolean =>
    types.test(event.__typename);

/** The same for the events of one ballot. */
export const ofBallot =
  (id: string | null, types: RegExp) =>
  (event: RoundTableEvent): boolean =>
    "ballot" in event && event.ballot.id === id && types.test(event.__typename);

/** The same for the events of one text. */
export const ofText =
  (id: string | null, types: RegExp) =>
  (event: RoundTableEvent): boolean =>
    textIdOf(event) === id && types.test(event.__typename);

/** These events are rare, so the subscription does not ask which text they are about. */
export const isOfDraftingGroup = ofType(/^DraftingGroup/);

export const isTranslation = ofType(/^(AmendmentTranslated|TranslationFiled)/);

/** Returns whether the event has corrected the name of one of these people. */
export const renamesOneOf = (event: RoundTableEvent, people: readonly ({ readonly id: string } | null)[]): boolean =>
  "participationId" in event && people.some((person) => person?.id === event.participationId);
