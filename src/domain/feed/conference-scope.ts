import type { Scope } from "../../event-log/live-queries/source.js";
import { readPlaces } from "../split/read-places.js";
import { storedKindsOf } from "./event-filter.types.js";
import { readConferenceTopics } from "./read-topics.js";

/** The round tables of a conference, between which `liveMyRoundTable` moves people. */
export function conferenceScope(conferenceId: string): Scope {
  const kinds = storedKindsOf(MOVING_KINDS);
  return {
    id: conferenceId,
    readTopics: (tx) => readConferenceTopics(tx, conferenceId),
    movesPeople: ({ kind }) => kinds.has(kind),
    readPlaces: (tx, accountIds) => readPlaces(tx, conferenceId, accountIds),
  };
}

/** A split changes the structure. A drafting group is a further round table, whose check-ins must be heard. */
const MOVING_KINDS = ["ANY_STRUCTURE", "ANY_SITTING", "ANY_PRESENCE", "DRAFTING_GROUP_FORMED"];
