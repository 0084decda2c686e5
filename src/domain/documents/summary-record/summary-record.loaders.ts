import { rowsBy } from "../../../platform/graphql/row-loaders.js";
import { Appointment } from "../../round-table/appointment.entity.js";
import { ChairRecord } from "../../round-table/chair-record.entity.js";
import { Intervention } from "../../speakers-list/intervention.entity.js";
import { SummaryNote } from "./summary-note.entity.js";

/** The notes of each section, the English one first. */
export const notesOf = rowsBy(SummaryNote, "sectionId", { orderBy: "locale <> 'EN', locale" });

/** The officers of each round table, also those whose appointment has ended. */
export const officersOf = rowsBy(Appointment, "roundTableId", {
  where: "is_in_record AND role <> 'OBSERVER'",
  orderBy: "id",
});

export const chairChangesOf = rowsBy(ChairRecord, "roundTableId", {
  where: "participation_id IS NOT NULL",
  orderBy: "number",
});

/** The interventions on each agenda item that took place. The chair can rule on a point of order without giving the floor. */
export const speechesOf = rowsBy(Intervention, "agendaItemId", {
  where: "(started_at IS NOT NULL OR is_upheld IS NOT NULL)",
  orderBy: "number",
});
