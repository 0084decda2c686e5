import type { Transaction } from "../../../event-log/transactions.js";
import { insertInBatches, type SourcedRow } from "../../../platform/database/batch-insert.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { DelegationKind } from "../../conference/delegations/delegation.entity.js";
import { AgendaItem, AgendaItemKind, AgendaItemState } from "../../round-table/agenda-items/agenda-item.entity.js";
import { Appointment, AppointmentRole } from "../../round-table/chair/appointment.entity.js";
import { insertRoundTables, newSeat } from "../../round-table/insert-round-tables.js";
import { RoundTableKind, RoundTableState } from "../../round-table/round-table.entity.js";
import { Sitting, SittingKind } from "../../programme/sitting.entity.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { Translator } from "../../translation-desk/desk.entity.js";
import { type ConferenceFile, seatedDelegations } from "../file/conference-file.rules.js";
import { type ImportedConference, localeOf } from "./import-conference.js";
import type { ImportedParticipants } from "./import-participants.js";
import { importEarlierConclusions } from "./import-earlier-conclusions.js";
import { importPresentations, type PresentationToImport } from "./import-presentations.js";
import { importRecommendations, type RecommendationToImport } from "./import-recommendations.js";

type FileRoundTable = ConferenceFile["roundTables"][number];

interface RoundTableToImport {
  readonly id: string;
  readonly roundTable: FileRoundTable;
}

/** Creates the round tables with their event topics, seats, appointments, agendas, presentations and recommendations. */
export async function importProgramme(
  tx: Transaction,
  imported: ImportedConference,
  participants: ImportedParticipants,
): Promise<void> {
  const roundTables = imported.file.roundTables.map((roundTable): RoundTableToImport => ({ id: uuidv7(), roundTable }));
  await insertRoundTables(tx, roundTableRows(imported, roundTables));
  await tx.createTopic(imported.conferenceId, imported.conferenceId);
  await insertInBatches(tx, Seat, seatRows(imported, participants, roundTables));
  await insertInBatches(tx, Appointment, appointmentRows(imported, participants, roundTables));
  await insertInBatches(tx, Translator, translatorRows(participants, roundTables));
  const sittings = sittingsToImport(imported, roundTables);
  await insertInBatches(tx, Sitting, sittings);
  const { items, presentations, toImport } = agendaRows(imported, roundTables, sittings);
  await insertInBatches(tx, AgendaItem, items);
  await importEarlierConclusions(tx, imported.conferenceId, items);
  await importPresentations(tx, participants, presentations);
  await importRecommendations(tx, imported, participants, toImport);
}

/** The file has no state for round tables and agenda items. They are closed if the conference is closed. */
function roundTableRows(
  { conferenceId, file, regions }: ImportedConference,
  roundTables: readonly RoundTableToImport[],
) {
  return roundTables.map(({ id, roundTable }, index) => ({
    path: ["roundTables", index],
    row: {
      id,
      conferenceId,
      kind: RoundTableKind[roundTable.kind],
      regionId: roundTable.region === undefined ? null : regions.get(roundTable.region)!,
      code: roundTable.code,
      title: roundTable.title,
      titleTranslations: roundTable.titles ?? {},
      position: index + 1,
      state: file.state === "CLOSED" ? RoundTableState.CLOSED : RoundTableState.SCHEDULED,
      lastRecommendation: roundTable.agenda.reduce((sum, { recommendations }) => sum + recommendations.length, 0),
    },
  }));
}

function seatRows(
  { conferenceId, file }: ImportedConference,
  { delegations }: ImportedParticipants,
  roundTables: readonly RoundTableToImport[],
) {
  return roundTables.flatMap(({ id: roundTableId, roundTable }, index) =>
    seatedDelegations(file, roundTable).map(({ ref, kind }, seat) => ({
      path: ["roundTables", index, "seats", ...(Array.isArray(roundTable.seats) ? [seat] : [])],
      row: newSeat(
        { id: roundTableId, kind: RoundTableKind[roundTable.kind], conferenceId },
        { id: delegations.get(ref)!, kind: DelegationKind[kind] },
      ),
    })),
  );
}

function appointmentRows(
  { conferenceId }: ImportedConference,
  { people }: ImportedParticipants,
  roundTables: readonly RoundTableToImport[],
): SourcedRow<Partial<Appointment>>[] {
  const idsByRef = new Map(roundTables.map(({ id, roundTable }) => [roundTable.ref, id]));
  return people.flatMap(({ path, participationId, roles }) =>
    roles.flatMap((place, index) => {
      if (!("roundTable" in place) || place.role === "TRANSLATOR") return [];
      const [id, roundTableId] = [uuidv7(), idsByRef.get(place.roundTable)!];
      const row = { id, roundTableId, participationId, conferenceId, role: AppointmentRole[place.role] };
      return { path: [...path, "roles", index], row };
    }),
  );
}

function translatorRows(
  { people }: ImportedParticipants,
  roundTables: readonly RoundTableToImport[],
): SourcedRow<Translator>[] {
  const idsByRef = new Map(roundTables.map(({ id, roundTable }) => [roundTable.ref, id]));
  return people.flatMap(({ path, participationId, roles }) =>
    roles.flatMap((place, index) =>
      place.role === "TRANSLATOR"
        ? { path: [...path, "roles", index], row: { roundTableId: idsByRef.get(place.roundTable)!, participationId } }
        : [],
    ),
  );
}

/** Returns the sittings of the file. Each round table that has its time or room itself gets one sitting. */
function sittingsToImport({ conferenceId, file }: ImportedConference, roundTables: readonly RoundTableToImport[]) {
  const idsByRef = new Map(roundTables.map(({ id, roundTable }) => [roundTable.ref, id]));
  const listed = file.sittings.map(
    (
      { ref, roundTable, titles, interpretation, startsAt, endsAt, kind, title = null, room = null, bilateralTables },
      index,
    ) => ({
      path: ["sittings", index],
      ref,
      row: {
        id: uuidv7(),
        conferenceId,
        roundTableId: roundTable === undefined ? null : idsByRef.get(roundTable)!,
        kind: SittingKind[kind],
        title,
        room,
        bilateralTables,
        titleTranslations: titles ?? {},
        startsAt: startsAt === null ? null : new Date(startsAt),
        endsAt: endsAt === undefined ? null : new Date(endsAt),
        interpretation: interpretation.map(localeOf),
      },
    }),
  );
  const single = roundTables.flatMap(({ id: roundTableId, roundTable: { room = null, startsAt } }, index) => {
    if (room === null && startsAt === undefined) return [];
    const start = startsAt === undefined ? null : new Date(startsAt);
    const row = { id: uuidv7(), conferenceId, roundTableId, kind: SittingKind.MEETING, room, startsAt: start };
    return { path: ["roundTables", index], ref: undefined, row };
  });
  return [...listed, ...single];
}

function agendaRows(
  { file }: ImportedConference,
  roundTables: readonly RoundTableToImport[],
  sittings: ReturnType<typeof sittingsToImport>,
) {
  const sittingIds = new Map(sittings.map(({ ref, row }) => [ref, row.id]));
  const toImport: RecommendationToImport[] = [];
  const presentations: PresentationToImport[] = [];
  const items = roundTables.flatMap(({ id: roundTableId, roundTable }, at) => {
    let number = 0;
    return roundTable.agenda.map((item, index) => {
      const id = uuidv7();
      const path = ["roundTables", at, "agenda", index];
      for (const [nth, recommendation] of item.recommendations.entries()) {
        number += 1;
        const place = { path: [...path, "recommendations", nth], agendaItemId: id, roundTableId, number };
        toImport.push({ ...place, roundTableCode: roundTable.code, recommendation });
      }
      if (item.presentation)
        presentations.push({
          path: [...path, "presentation"],
          agendaItemId: id,
          roundTableId,
          presentation: item.presentation,
        });
      const state = file.state === "CLOSED" ? AgendaItemState.CLOSED : AgendaItemState.PENDING;
      const { title, titles: titleTranslations = {}, minutes = null } = item;
      const kind = AgendaItemKind[item.kind];
      const sittingId = item.sitting === undefined ? null : sittingIds.get(item.sitting)!;
      const row = { id, roundTableId, sittingId, position: index + 1, title, titleTranslations, kind, state, minutes };
      return { path, row, earlierConclusions: item.earlierConclusions };
    });
  });
  return { items, presentations, toImport };
}
