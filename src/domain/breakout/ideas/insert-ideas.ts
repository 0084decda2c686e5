import type { EntityManager } from "typeorm";
import { type AuditRow, auditRowOf, toAuditRow } from "../../../event-log/audit-rows.js";
import { columnsOf, queryPrepared, toEntity } from "../../../platform/database/prepared-statements.js";
import type { Written } from "../../../platform/database/written.js";
import { IDEA_ROWS, IDEA_WORDING_ROWS } from "../breakout.audit.js";
import type { Breakout } from "../breakout.entity.js";
import { Idea, type IdeaWording } from "./idea.entity.js";

export type Wording = Pick<IdeaWording, "kind" | "body" | "locale">;
export type NewWording = Written<IdeaWording, "id" | "ideaId" | "number" | "kind" | "body" | "locale" | "authorId">;
export type NewIdea = Written<
  Idea,
  "id" | "delegationId" | "isEnteredByStaff",
  "answerPartId" | "topicId" | "originalId"
>;

/** Returns the ideas by id, each with its row for the audit trail. Check the quotas first, with `IdeaAuthors`. */
export async function insertIdeas(
  tx: EntityManager,
  breakout: Breakout,
  ideas: readonly NewIdea[],
): Promise<Map<string, { idea: Idea; auditRow: AuditRow }>> {
  const rows = await queryPrepared<{ id: string; audit_row: AuditRow }>(
    tx,
    "insert_ideas",
    `WITH counted AS (UPDATE breakout SET posted_count = posted_count + json_array_length($3) WHERE id = $2)
     INSERT INTO idea (round_table_id, breakout_id, id, delegation_id, is_entered_by_staff, answer_part_id, topic_id, original_id)
     SELECT $1, $2, * FROM json_to_recordset($3)
       AS i(id uuid, "delegationId" uuid, "isEnteredByStaff" boolean, "answerPartId" uuid, "topicId" uuid, "originalId" uuid)
     RETURNING ${columnsOf(tx, Idea, "idea")}, ${auditRowOf(IDEA_ROWS)} AS audit_row`,
    [breakout.roundTableId, breakout.id, JSON.stringify(ideas)],
  );
  return new Map(rows.map((row) => [row.id, { idea: toEntity(tx, Idea, row), auditRow: toAuditRow(row.audit_row) }]));
}

/** Returns their rows for the audit trail, by the id of the idea. */
export async function insertWordings(
  tx: EntityManager,
  wordings: readonly NewWording[],
): Promise<Map<string, AuditRow>> {
  const columns = ["id", "ideaId", "number", "kind", "body", "locale", "authorId"] as const;
  const rows = await queryPrepared<{ idea_id: string; audit_row: AuditRow }>(
    tx,
    "insert_idea_wordings",
    `INSERT INTO idea_wording (id, idea_id, number, kind, body, locale, author_id)
     SELECT * FROM unnest($1::uuid[], $2::uuid[], $3::int[], $4::text[], $5::text[], $6::text[], $7::uuid[])
     RETURNING idea_id, ${auditRowOf(IDEA_WORDING_ROWS)} AS audit_row`,
    columns.map((column) => wordings.map((wording) => wording[column])),
  );
  return new Map(rows.map((row) => [row.idea_id, toAuditRow(row.audit_row, IDEA_WORDING_ROWS.hidden)]));
}
