/**
 * SQL for the events of a topic, with the columns `seq`, `kind`, `at`, `by` and `body`. The log deletes old events, and the
 * audit trail gets new ones a moment later, so only both together have them all. Do not read free text from `body`.
 */
export const eventsOf = (topicId: string): string => `(
  SELECT topic_seq AS seq, kind, at, by, content::jsonb -> 'body' AS body FROM trail_entry WHERE topic_id = ${topicId}
  UNION ALL
  SELECT seq, kind, at, by, body FROM live_event
  WHERE topic_id = ${topicId} AND seq > (SELECT coalesce(max(topic_seq), 0) FROM trail_entry WHERE topic_id = ${topicId}))`;
