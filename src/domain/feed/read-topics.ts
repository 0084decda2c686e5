import type { EntityManager } from "typeorm";
import { HEAD, type HeadRow, toHead } from "../../event-log/journal.js";
import type { TopicHead } from "../../event-log/live-event.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";

/**
 * Returns the topics whose events can change what a round table shows: its own, that of the conference, which also has the
 * people of other regions and erasures, and those with the counts of its open polls.
 */
export async function readTopics(tx: EntityManager, roundTableId: string): Promise<TopicHead[]> {
  const readAt = performance.now();
  const rows: HeadRow[] = await queryPrepared(tx, "live_query_topics", TOPICS, [roundTableId]);
  return rows.map((row) => toHead(row, readAt));
}

/** Returns the topics of a conference and of all its round tables. */
export async function readConferenceTopics(tx: EntityManager, conferenceId: string): Promise<TopicHead[]> {
  const readAt = performance.now();
  const rows: HeadRow[] = await queryPrepared(tx, "conference_topics", CONFERENCE_TOPICS, [conferenceId]);
  return rows.map((row) => toHead(row, readAt));
}

const CONFERENCE_TOPICS = `
  SELECT ${HEAD} FROM live_topic l WHERE topic_id = ANY(ARRAY(SELECT id FROM round_table WHERE conference_id = $1) || $1::uuid)`;

const TOPICS = `
  SELECT ${HEAD} FROM live_topic l WHERE topic_id = ANY(ARRAY(
    SELECT unnest(ARRAY[id, conference_id]) FROM round_table WHERE id = $1
    UNION ALL
    SELECT f.presenter_topic_id FROM agenda_item i
    JOIN presentation p ON p.agenda_item_id = i.id JOIN presentation_feed f ON f.presentation_id = p.id
    WHERE i.round_table_id = $1 AND EXISTS (SELECT FROM poll WHERE presentation_id = p.id AND state = 'OPEN')))`;
