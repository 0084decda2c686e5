import type { QueryRunner } from "typeorm";

/**
 * A withdrawn delegate who has led a region or a drafting group would keep a function, and so access. An appointment that was
 * made after the withdrawal stays, unless a drafting group has only copied it.
 */
export class EndLeadsOfWithdrawn1799555596748 {
  name = "EndLeadsOfWithdrawn1799555596748";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`
      WITH withdrawn AS (
        SELECT participation_id, max(withdrawn_at) AS withdrawn_at FROM delegate GROUP BY 1 HAVING every(withdrawn_at IS NOT NULL)
      ), held AS (
        SELECT a.*, a.appointed_at <= w.withdrawn_at AS is_earlier, r.round_table_id AS parent_id
        FROM appointment a JOIN withdrawn w USING (participation_id)
        LEFT JOIN drafting_group g ON g.round_table_id = a.round_table_id LEFT JOIN recommendation r ON r.id = g.origin_id
        WHERE a.ended_at IS NULL
      ), lead AS (
        SELECT * FROM held a WHERE is_earlier AND parent_id IS NULL AND role = 'VICE_CHAIR'
          AND EXISTS (SELECT FROM agenda_item WHERE round_table_id = a.round_table_id AND plenary_item_id IS NOT NULL)
      ), ended AS (
        UPDATE appointment a SET ended_at = clock_timestamp() FROM held h WHERE h.id = a.id AND (
          h.id IN (SELECT id FROM lead) OR h.parent_id IS NOT NULL AND coalesce((
            SELECT every(p.id IN (SELECT id FROM lead)) FROM held p
            WHERE p.round_table_id = h.parent_id AND p.participation_id = h.participation_id), h.is_earlier))
        RETURNING a.round_table_id, a.participation_id
      )
      UPDATE round_table t SET presiding_id = NULL FROM ended
      WHERE t.id = ended.round_table_id AND t.presiding_id = ended.participation_id AND t.state <> 'CLOSED'`);
  }
}
