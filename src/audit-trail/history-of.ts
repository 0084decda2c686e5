/**
 * SQL for the events of a topic, with the columns `seq`, `kind`, `at`, `by` and `body`. Those that the event log has
 * deleted come from the audit trail, which has no free text.
 */
export const historyOf = (topicId: string): string => `(
  SELECT seq, kind, at, by, body FROM live_event WHERE topic_id = ${topicId}
  UNION ALL
  SELECT topic_seq, kind, at, by, content::jsonb -> 'body' FROM trail_entry
  WHERE topic_id = ${topicId} AND topic_seq < (SELECT low_seq FROM live_topic WHERE topic_id = ${topicId}))`;
