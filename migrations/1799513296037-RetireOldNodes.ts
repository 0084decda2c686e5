import type { QueryRunner } from "typeorm";

/** Removes what let nodes of an earlier release use these tables, and corrects the rows that such nodes have written. */
export class RetireOldNodes1799513296037 {
  name = "RetireOldNodes1799513296037";

  async up(runner: QueryRunner): Promise<void> {
    for (const statement of [MOTIONS, NOTICES, SERIES_TITLES, CORRIGENDA, REOPENED_ANSWERS, SECOND_PRIORITIES])
      await runner.query(statement);
  }
}

const MOTIONS = "DROP TRIGGER ballot_needs_motions ON ballot; DROP FUNCTION ballot_needs_motions";

/** A person can have a notice of a comment and one of its edit. */
const NOTICES = `
  DROP INDEX notice_once_per_comment;
  UPDATE notice SET comment_id = edited_comment_id WHERE edited_comment_id IS NOT NULL;
  ALTER TABLE notice DROP COLUMN edited_comment_id;
  CREATE UNIQUE INDEX notice_once_per_comment ON notice (comment_id, participation_id)
    WHERE comment_id IS NOT NULL AND kind <> 'COMMENT_EDITED';
  CREATE INDEX notice_of_comment ON notice (comment_id) WHERE comment_id IS NOT NULL`;

const SERIES_TITLES = `
  UPDATE conference c SET series_title = s.title FROM series s WHERE s.id = c.series_id AND c.series_title IS NULL;
  ALTER TABLE conference ALTER series_title SET NOT NULL`;

/** Unlike an update, a change of the type needs no exception from the trigger that keeps the rows as they are. */
const CORRIGENDA = `
  ALTER TABLE corrigendum ALTER hash TYPE text USING coalesce(hash,
    encode(sha256(convert_to(jsonb_build_array(id, recommendation_id, version_id, locale, reason, changes)::text, 'UTF8')), 'hex'));
  ALTER TABLE corrigendum ALTER hash SET NOT NULL`;

/** Such a node has submitted or reopened an answer, and left the mark and the drafts of an earlier reopening. Nobody sees them. */
const REOPENED_ANSWERS = `
  UPDATE bureau_answer SET reopened_at = NULL WHERE reopened_at IS NOT NULL AND (submitted_at IS NULL OR reopened_at < submitted_at);
  UPDATE answer_part p SET draft = NULL FROM bureau_answer a WHERE a.id = p.answer_id AND a.reopened_at IS NULL AND p.draft IS NOT NULL`;

/**
 * Release 0.5.0 has accepted the priorities of a delegation that counts in the closed ranking of another region, and 0.6.0
 * would have dropped them at the close. If staff have entered them, that entry stays, because the audit trail has it.
 */
const SECOND_PRIORITIES = `
  DELETE FROM ranking_answer again USING ranking own JOIN breakout here ON here.id = own.breakout_id
    JOIN agenda_item item ON item.id = here.agenda_item_id
    JOIN agenda_item other ON other.plenary_item_id = item.plenary_item_id AND other.id <> item.id
    JOIN breakout there ON there.agenda_item_id = other.id JOIN ranking r ON r.breakout_id = there.id AND r.result IS NOT NULL
    JOIN ranking_answer a ON a.ranking_id = r.id AND a.topic_ids <> '{}'
  WHERE again.ranking_id = own.id AND again.delegation_id = a.delegation_id AND own.result IS NULL AND (
    EXISTS (SELECT FROM priority_report WHERE ranking_id = r.id AND is_current)
    OR NOT EXISTS (SELECT FROM ranking later JOIN ranking_answer ON ranking_id = later.id AND topic_ids <> '{}'
      WHERE later.breakout_id = r.breakout_id AND later.number > r.number AND later.result IS NOT NULL))`;
