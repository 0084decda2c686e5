import type { QueryRunner } from "typeorm";

/** Gives each webhook one list of types and one position in each topic, instead of a second pair for changes. */
export class MergeWebhookTypes1799513296036 {
  name = "MergeWebhookTypes1799513296036";

  async up(runner: QueryRunner): Promise<void> {
    await queueUnreadChanges(runner);
    // Only changes are read from the topic of the conference.
    await runner.query(`
      UPDATE webhook w SET event_types = event_types || change_types,
        positions = change_positions || positions || jsonb_build_object(conference_id, coalesce(
          CASE WHEN change_types = '{}' THEN (SELECT last_seq FROM live_topic WHERE topic_id = w.conference_id)
          ELSE (change_positions ->> conference_id::text)::bigint END, 0))`);
    await runner.query("ALTER TABLE webhook DROP COLUMN change_types, DROP COLUMN change_positions");
  }
}

interface UnreadChange {
  readonly webhookId: string;
  readonly conferenceId: string;
  readonly roundTableId: string;
  readonly seq: number;
  readonly kind: string;
  readonly at: Date;
  readonly body: Record<string, unknown>;
}

/**
 * A node of release 0.4.0 has moved only the position of the other types. Taking that one would lose the changes between the
 * two positions, and taking the earlier one would repeat the other events.
 */
async function queueUnreadChanges(runner: QueryRunner): Promise<void> {
  const changes: UnreadChange[] = await runner.query(
    `SELECT w.id AS "webhookId", w.conference_id AS "conferenceId", r.id AS "roundTableId", e.seq::int, e.kind, e.at, e.body
     FROM webhook w JOIN round_table r USING (conference_id) JOIN live_event e ON e.topic_id = r.id
     WHERE e.kind = ANY(w.change_types) AND e.kind = ANY($1)
       AND e.seq > coalesce((w.change_positions ->> r.id::text)::bigint, 0) AND e.seq <= (w.positions ->> r.id::text)::bigint
     ORDER BY max(e.at) OVER (PARTITION BY w.id, r.id ORDER BY e.seq), e.seq`,
    [Object.keys(ID_KEYS)],
  );
  for (const { webhookId, conferenceId, roundTableId, seq, kind, at, body } of changes) {
    const ids = Object.fromEntries(ID_KEYS[kind]!.map((key) => [key, body[key]]));
    const payload = JSON.stringify({
      type: kind.toLowerCase().replace(/^(round_table|[a-z]+)_/, "$1."),
      timestamp: at.toISOString(),
      data: { conferenceId, seq, roundTable: { id: roundTableId }, ...ids },
    });
    await runner.query(
      `WITH w AS (UPDATE webhook SET last_delivery = last_delivery + 1 WHERE id = $1 RETURNING id, last_delivery)
       INSERT INTO webhook_delivery (id, webhook_id, number, event_type, payload)
       SELECT gen_random_uuid(), id, last_delivery, $2, $3 FROM w`,
      [webhookId, kind, payload],
    );
  }
}

/** The changes of a round table, with the keys that their payloads have in release 0.6.0. */
const ID_KEYS: Record<string, readonly string[]> = {
  RECOMMENDATION_PROPOSED: ["recommendationId"],
  RECOMMENDATION_REVISED: ["recommendationId"],
  RECOMMENDATION_WITHDRAWN: ["recommendationId"],
  RECOMMENDATION_TAKEN_UP: ["recommendationId"],
  RECOMMENDATION_REMOVED: ["recommendationId"],
  RECOMMENDATION_RECEIVED: ["recommendationId"],
  RECOMMENDATIONS_MERGED: ["recommendationId", "sourceIds"],
  CORRIGENDUM_ISSUED: ["corrigendumId", "recommendationId"],
  COMMENT_POSTED: ["commentId", "recommendationId"],
  COMMENT_EDITED: ["commentId", "recommendationId"],
  COMMENT_WITHDRAWN: ["commentId", "recommendationId"],
  ROUND_TABLE_REOPENED: [],
  ROUND_TABLE_CREATED: [],
  ROUND_TABLE_CHANGED: [],
  ROUND_TABLE_CANCELLED: [],
  SEATS_CHANGED: ["seatedIds", "unseatedIds"],
  AGENDA_CHANGED: [],
};
