import { IsNull } from "typeorm";
import { requireText } from "../../../platform/graphql/input.js";
import { Conference, ConferenceState } from "../../conference/conference.entity.js";
import { restoreSittings } from "../../programme/programme.service.js";
import { refuseState } from "../../refusals.js";
import { Appointment } from "../../round-table/chair/appointment.entity.js";
import { RoundTable, RoundTableState } from "../../round-table/round-table.entity.js";
import { admittedAt } from "../affected-round-tables.js";
import { areConclusionsPublished } from "../conference/change-conference.js";
import { regionsClosedWithConference } from "../conference/closed-with-conference.js";
import type { ReopenConferenceInput } from "../conference/conference-details.inputs.js";
import { endWithFormerSeats } from "../round-tables/end-with-seats.js";
import type { ReopenRoundTableInput } from "../round-tables/round-tables.inputs.js";
import { findOwn, publishToAll, requireConferenceNotClosed, type StructureChange } from "../structure-change.js";
import { ConferenceReopenedEvent, RoundTableReopenedEvent, RoundTablesChangedEvent } from "../structure.events.js";

/** Puts a closed conference in session again. Of its round tables, only the regions that ended with it come back. */
export async function reopenConference(change: StructureChange, input: ReopenConferenceInput): Promise<Conference> {
  const { tx, conference } = change;
  const { id } = conference;
  const reason = requireText("reason", input.reason, REASON_LENGTH);
  if (conference.state !== ConferenceState.CLOSED)
    refuseState("CONFERENCE_STATE", conference, `The conference is ${conference.state}; it must be CLOSED.`);
  await requireUnpublished(change);
  const followedUp: { id: string }[] = await tx.query(
    `SELECT r.id FROM recommendation r JOIN round_table t ON t.id = r.round_table_id
     WHERE t.conference_id = $1 AND t.kind = 'PLENARY' AND (EXISTS (SELECT FROM action WHERE recommendation_id = r.id)
       OR EXISTS (SELECT FROM agenda_conclusion WHERE recommendation_id = r.id)) ORDER BY r.number`,
    [id],
  );
  if (followedUp.length > 0) {
    const message = "A country or a later conference has taken up its conclusions, so the conference stays closed.";
    refuseState("CONCLUSIONS_FOLLOWED_UP", conference, message, followedUp);
  }
  await tx.update(Conference, { id }, { state: ConferenceState.IN_SESSION });
  publishToAll(change, ConferenceReopenedEvent, { reason });
  const reopened = { ...conference, state: ConferenceState.IN_SESSION };
  for (const roundTableId of await regionsClosedWithConference(tx, id))
    await reopenRoundTable({ ...change, conference: reopened }, { roundTableId, reason });
  return reopened;
}

/**
 * Makes a closed round table SUSPENDED, and a cancelled one SCHEDULED. What has ended with it, such as a breakout or a poll,
 * stays so, except for the sittings that the input names.
 */
export async function reopenRoundTable(change: StructureChange, input: ReopenRoundTableInput): Promise<RoundTable> {
  const { tx, groups } = change;
  const roundTable = await findOwn(change, RoundTable, input.roundTableId);
  const { id } = roundTable;
  const reason = requireText("reason", input.reason, REASON_LENGTH);
  const state = REOPENED_STATES[roundTable.state];
  if (!state) {
    const message = `The round table is ${roundTable.state}. It must be CLOSED or CANCELLED for this.`;
    refuseState("ROUND_TABLE_STATE", roundTable, message);
  }
  await requireUnpublished(change);
  requireConferenceNotClosed(change);
  if (groups.some((group) => group.id === id && group.isReturned))
    refuseState("NO_DRAFTING_GROUP", roundTable, "The drafting group has given its text back. Form a new one.");
  await tx.update(RoundTable, { id }, { state, closedAt: null });
  // Officers who were appointed after the close now serve.
  await tx.update(Appointment, { roundTableId: id, endedAt: IsNull() }, { isInRecord: true });
  if (roundTable.state === RoundTableState.CANCELLED) {
    await tx.restartTopic(id);
    // Subscriptions to the conference have dropped the round table, and take it up again for those whom an event names.
    tx.publish(
      RoundTableReopenedEvent,
      id,
      { reason },
      { rechecks: [...(await admittedAt(tx, [id])).get(id)!.keys()] },
    );
    publishToAll(change, RoundTablesChangedEvent, {});
  } else tx.publish(RoundTableReopenedEvent, id, { reason });
  await endWithFormerSeats(tx, id);
  if (input.restoreSittingIds?.length) {
    await restoreSittings(tx, roundTable, input.restoreSittingIds);
    await change.hooks.onProgrammeChange(tx, roundTable.conferenceId);
  }
  return tx.findOneByOrFail(RoundTable, { id });
}

const REASON_LENGTH = 500;

const REOPENED_STATES: Partial<Record<RoundTableState, RoundTableState>> = {
  [RoundTableState.CLOSED]: RoundTableState.SUSPENDED,
  [RoundTableState.CANCELLED]: RoundTableState.SCHEDULED,
};

async function requireUnpublished({ tx, conference }: StructureChange): Promise<void> {
  if (await areConclusionsPublished(tx, conference.id))
    refuseState("CONCLUSIONS_PUBLISHED", "PUBLISHED", "The conclusions are published, so nothing can be reopened.");
}
