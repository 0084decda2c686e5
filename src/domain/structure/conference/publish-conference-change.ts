import type { ConferenceChangeHook } from "../../conference/conference.service.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
import { ConferenceChangedEvent } from "../structure.events.js";

/** Subscriptions follow round tables, so each of them gets the event. */
export const publishConferenceChange: ConferenceChangeHook = async (tx, conferenceId) => {
  const roundTables = await tx.findBy(RoundTable, { conferenceId });
  tx.publish(ConferenceChangedEvent, [conferenceId, ...roundTables.map(({ id }) => id)], { conferenceId });
};
