import { type ReloadOptions, useReloadAfterChanges } from "../../features/programme/use-reload-after-changes.js";

const KINDS: ReloadOptions["kinds"] = [
  "ANY_SITTING",
  "AGENDA_ITEM_TAKEN_UP",
  "AGENDA_ITEM_SUSPENDED",
  "AGENDA_ITEM_DEFERRED",
  "AGENDA_ITEM_CLOSED",
  "BALLOT_OPENED",
  "BALLOT_CLOSED",
  "BALLOT_CANCELLED",
  "PROGRAMME_CHANGED",
  "CONCLUSIONS_PUBLISHED",
  "DRAFTING_GROUP_FORMED",
  "ADMISSION_GRANTED",
  "ADMISSION_ENDED",
  "CREDENTIALS_OFFICER_APPOINTED",
  "CREDENTIALS_OFFICER_DISMISSED",
  "CONFERENCE_CHANGED",
  "CONFERENCE_REOPENED",
  "DELEGATION_CHANGED",
  "PERSON_RENAMED",
  "ROUND_TABLES_CHANGED",
  "SEATS_CHANGED",
  "STAFF_CHANGED",
];

/** No event tells that the own admission has ended: its round table just falls silent. In milliseconds. */
const INTERVAL = 300_000;

/** Keeps the lobby up to date. */
export function LobbyChanges(options: Omit<ReloadOptions, "kinds" | "interval">): null {
  useReloadAfterChanges({ ...options, kinds: KINDS, interval: INTERVAL });
  return null;
}
