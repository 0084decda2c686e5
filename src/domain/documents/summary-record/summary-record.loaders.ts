import type { Reader } from "../../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../../platform/database/prepared-statements.js";
import { groupByKey } from "../../../platform/graphql/context.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { rowsBy } from "../../../platform/graphql/row-loaders.js";
import { Vote } from "../../ballot/votes/vote.entity.js";
import { byDelegation } from "../../conference/delegations/delegation.loaders.js";
import { Sponsorship } from "../../recommendation/sponsorship.entity.js";
import { Appointment } from "../../round-table/chair/appointment.entity.js";
import { ChairRecord } from "../../round-table/chair/chair-record.entity.js";
import { RoundTable } from "../../round-table/round-table.entity.js";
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
  // A speech that was restored after its end is still one speech. A point of order that staff took back was never raised.
  where: `(started_at IS NOT NULL OR is_upheld IS NOT NULL) AND (restored_number IS NULL OR NOT EXISTS (
    SELECT FROM intervention e WHERE e.agenda_item_id = intervention.agenda_item_id AND e.number < intervention.number
      AND coalesce(e.restored_number, e.number) = intervention.restored_number AND e.started_at IS NOT NULL))
    AND NOT EXISTS (SELECT FROM spoken_entry WHERE subject_id = intervention.id AND state = 'TAKEN_BACK')`,
  orderBy: "number",
});

/** The votes that count in each ballot and were said aloud. */
export const spokenVotesOf = rowsBy(Vote, "ballotId", { where: "source = 'READ_IN'", orderBy: byDelegation("vote") });

/** The sponsorships of each text, also those that have ended. One that staff entered and took back was a slip. */
export const recordedSponsorshipsOf = rowsBy(Sponsorship, "recommendationId", {
  where: `(withdrawn_at IS NULL OR (
      SELECT count(*) FROM sponsorship s
      WHERE s.recommendation_id = sponsorship.recommendation_id AND s.delegation_id = sponsorship.delegation_id
        AND s.withdrawn_at IS NOT NULL
    ) > (
      SELECT count(*) FROM spoken_entry e
      WHERE e.subject_id = sponsorship.recommendation_id AND e.delegation_id = sponsorship.delegation_id
        AND e.state = 'TAKEN_BACK'))`,
  orderBy: "number",
});

/** The regional round tables and panels of each conference. */
export const roundTablesBesidePlenary = rowsBy(RoundTable, "conferenceId", {
  where: "kind IN ('REGIONAL', 'PANEL')",
  orderBy: "position",
});

interface ReplacedTranslation {
  readonly textId: string;
  readonly versionId: string;
  readonly locale: Locale;
  readonly isOnlyTitle: boolean;
}

/** The versions of each text in which a checked translation has other words or another title, although the original is the same. */
export async function replacedTranslationsOf(reader: Reader, ids: readonly string[]): Promise<ReplacedTranslation[][]> {
  const sql = `SELECT v.recommendation_id AS "textId", v.id AS "versionId", t.locale, t.text = o.text AS "isOnlyTitle"
    FROM recommendation_version v
    JOIN recommendation_version p ON p.recommendation_id = v.recommendation_id AND p.number = v.number - 1 AND p.hash = v.hash
    JOIN recommendation_text o ON o.version_id = p.id AND o.conformity = 'CONFORMED'
    JOIN recommendation_text t ON t.version_id = v.id AND t.locale = o.locale
      AND (t.text <> o.text OR EXISTS (SELECT FROM replaced_title WHERE version_id = v.id AND locale = t.locale))
    WHERE v.recommendation_id = ${anyOf("$1")} ORDER BY v.number, t.locale`;
  const rows = await reader.read((tx) => queryPrepared<ReplacedTranslation>(tx, "replaced_translations", sql, [ids]));
  return groupByKey(ids, rows, ({ textId }) => textId);
}
