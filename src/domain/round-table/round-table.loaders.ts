import { In } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, joinKey, orderByKey, splitKeys } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { byDelegation } from "../conference/delegations/delegation.loaders.js";
import { ownConferenceIds } from "../conference/own-conference-ids.js";
import { admissionsOf } from "./admission.policy.js";
import { AgendaItem } from "./agenda-items/agenda-item.entity.js";
import { Appointment } from "./chair/appointment.entity.js";
import { PRESENT_SEAT, presentDelegationsOf, type QuorumStatus, quorumStatusesOf } from "./quorum-status.js";
import { RoundTable } from "./round-table.entity.js";
import { PresenceRecord } from "./attendance/presence-record.entity.js";
import { Seat } from "./seats/seat.entity.js";
import { countsAsCheckIn } from "./read-check-ins.js";

export const roundTableById = rowBy(RoundTable, "id");

/** The plenary of a conference, unless it is over. */
export const openPlenaryOf = rowBy(RoundTable, "conferenceId", {
  where: "kind = 'PLENARY' AND state NOT IN ('CLOSED', 'CANCELLED')",
});

/** The round tables of each conference to which each account is admitted. A key contains both ids. */
async function roundTablesByAccount(reader: Reader, keys: readonly string[]): Promise<RoundTable[][]> {
  return reader.read(async (tx) => {
    const admissions: { account_id: string; round_table_id: string }[] = await tx.query(
      admissionsOf("p.account_id = ANY($1) AND t.conference_id = ANY($2)"),
      splitKeys(keys),
    );
    const admitted = new Set(admissions.map((row) => joinKey(row.account_id, row.round_table_id)));
    const roundTables = await tx.find(RoundTable, {
      where: { id: In([...new Set(admissions.map((row) => row.round_table_id))]) },
      order: { position: "ASC", id: "ASC" },
    });
    return keys.map((key) => {
      const [accountId, conferenceId] = key.split(" ");
      return roundTables.filter(
        (one) => one.conferenceId === conferenceId && admitted.has(joinKey(accountId!, one.id)),
      );
    });
  });
}

/** The round tables of a conference to which the viewer is admitted. */
export async function admittedRoundTables(context: Context, conferenceId: string): Promise<RoundTable[]> {
  return context.load(roundTablesByAccount, joinKey(viewerOf(context).accountId, conferenceId));
}

/** The same for the optional argument of a list at the root. */
export async function ownRoundTables(context: Context, conferenceId: string | null | undefined): Promise<RoundTable[]> {
  const ids = await ownConferenceIds(context, conferenceId);
  return (await Promise.all(ids.map((id) => admittedRoundTables(context, id)))).flat();
}

/** The seats of each round table, in the order of the delegations. */
export const seatsOf = rowsBy(Seat, "roundTableId", {
  where: "ended_at IS NULL",
  orderBy: byDelegation("seat"),
});

/** The same with the seats that have ended. */
export const allSeatsOf = rowsBy(Seat, "roundTableId", { orderBy: `${byDelegation("seat")}, id` });

export const appointmentById = rowBy(Appointment, "id");
export const seatById = rowBy(Seat, "id");

/** The earliest check-in at each seat. Of several rows, the last one counts. */
export const firstCheckInOf = rowBy(PresenceRecord, "seatId", {
  where: countsAsCheckIn("presence_record"),
  orderBy: "at DESC",
});

export async function seatPresence(reader: Reader, seatIds: readonly string[]): Promise<boolean[]> {
  const rows: { id: string; present: boolean }[] = await reader.read((tx) =>
    queryPrepared(
      tx,
      "seat_presence",
      `SELECT s.id, ${PRESENT_SEAT} AS present FROM seat s WHERE s.id = ${anyOf("$1")}`,
      [seatIds],
    ),
  );
  return orderByKey(seatIds, rows, (row) => row.id).map((row) => row?.present ?? false);
}

/** The ids of the delegations that are present at each round table. */
export async function presentDelegations(
  reader: Reader,
  roundTableIds: readonly string[],
): Promise<ReadonlySet<string>[]> {
  const present = await reader.read((tx) => presentDelegationsOf(tx, roundTableIds));
  return roundTableIds.map((id) => present.get(id)!);
}

export const agendaOf = rowsBy(AgendaItem, "roundTableId", { orderBy: "position" });

export const agendaItemById = rowBy(AgendaItem, "id");

/** The copies that splits have made of each item of the plenary, in the order of their round tables. */
export const copiesOfItem = rowsBy(AgendaItem, "plenaryItemId", {
  join: "JOIN round_table ON round_table.id = agenda_item.round_table_id",
  orderBy: "round_table.position",
});

/** Current appointments at each round table. */
export const appointmentsOf = rowsBy(Appointment, "roundTableId", { where: "ended_at IS NULL", orderBy: "id" });

/** Current appointments of each participation, sorted by round table. */
export const appointmentsByParticipation = rowsBy(Appointment, "participationId", {
  join: "JOIN round_table ON round_table.id = appointment.round_table_id",
  where: "appointment.ended_at IS NULL",
  orderBy: "round_table.position, appointment.id",
});

export async function quorumStatusByRoundTable(
  reader: Reader,
  roundTableIds: readonly string[],
): Promise<QuorumStatus[]> {
  const statuses = await reader.read((tx) => quorumStatusesOf(tx, roundTableIds));
  return roundTableIds.map((id) => statuses.get(id)!);
}

/** The round tables where each account is facilitator or vice-chair. */
export async function roundTablesChairedBy(reader: Reader, accountIds: readonly string[]): Promise<RoundTable[][]> {
  const rows: { account_id: string; id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT p.account_id, a.round_table_id AS id FROM appointment a JOIN participation p ON p.id = a.participation_id
       JOIN round_table t ON t.id = a.round_table_id
       WHERE p.account_id = ANY($1) AND a.ended_at IS NULL AND a.role IN ('FACILITATOR', 'VICE_CHAIR') ORDER BY t.conference_id, t.position`,
      [accountIds],
    ),
  );
  const roundTables = new Map(
    (await reader.read((tx) => tx.findBy(RoundTable, { id: In(rows.map((row) => row.id)) }))).map((roundTable) => [
      roundTable.id,
      roundTable,
    ]),
  );
  return accountIds.map((id) => rows.filter((row) => row.account_id === id).map((row) => roundTables.get(row.id)!));
}
