import type { QueryRunner } from "typeorm";

interface GivenSeats {
  readonly conferenceId: string;
  readonly roundTableId: string;
  readonly seatIds: string[];
  readonly isTrailClosed: boolean;
}

/**
 * Marks the seats that splits have given to observers, and ends those at round tables with items of their own. The audit trail
 * has a hash of the seats, so an event records the end. A closed trail takes none, so there the seat stays, but admits nobody.
 */
export class EndSeatsOfSplits1799551000001 {
  name = "EndSeatsOfSplits1799551000001";

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(
      "ALTER TABLE seat ADD admits boolean NOT NULL DEFAULT true, ADD is_from_split boolean NOT NULL DEFAULT false",
    );
    await runner.query(MARK);
    const given: GivenSeats[] = await runner.query(TO_END);
    for (const { conferenceId, roundTableId: id, seatIds, isTrailClosed } of given) {
      if (isTrailClosed) {
        await runner.query("UPDATE seat SET admits = false WHERE id = ANY($1)", [seatIds]);
        continue;
      }
      const readHash = async (): Promise<string> => ((await runner.query(HASH, [id])) as [{ hash: string }])[0].hash;
      const before = await readHash();
      await runner.query(CHECK_OUT, [seatIds]);
      await runner.query("UPDATE seat SET ended_at = clock_timestamp() WHERE id = ANY($1)", [seatIds]);
      const record = { content: [{ kind: "seats", id, before, after: await readHash() }] };
      await runner.query(PUBLISH, [conferenceId, JSON.stringify(record)]);
    }
  }
}

/** These end each mutation that gives seats, so the first one after the event of a seat says which mutation it was. */
const LAST_EVENTS = "'SPLIT_CHANGED', 'ROUND_TABLES_CHANGED', 'DELEGATION_CHANGED', 'DELEGATIONS_ADDED'";

const KINDS = `'SEATS_CHANGED', 'ROUND_TABLE_CREATED', ${LAST_EVENTS}`;

/**
 * Old events are only in the audit trail. A seat without `began_at` came with its round table. A split counts as the creator of
 * that round table if its event follows within a second, because one statement stores all events of a mutation.
 */
const MARK = `
  WITH observer AS (
    SELECT * FROM seat WHERE table_kind = 'REGIONAL' AND delegation_kind = 'OBSERVER' AND ended_at IS NULL
  ), event AS (
    SELECT topic_id, seq, at, kind, body FROM live_event
    WHERE topic_id IN (SELECT round_table_id FROM observer) AND kind IN (${KINDS})
    UNION ALL SELECT topic_id, topic_seq, at, kind, content::jsonb -> 'body' FROM trail_entry
    WHERE topic_id IN (SELECT round_table_id FROM observer) AND kind IN (${KINDS})
  ), given AS (
    SELECT s.id FROM observer s, LATERAL (
      SELECT seq, at FROM event WHERE topic_id = s.round_table_id
        AND CASE WHEN s.began_at IS NULL THEN kind = 'ROUND_TABLE_CREATED' ELSE body -> 'seatedIds' @> to_jsonb(s.delegation_id) END
      ORDER BY seq DESC LIMIT 1
    ) seated, LATERAL (
      SELECT kind, at FROM event WHERE topic_id = s.round_table_id AND kind IN (${LAST_EVENTS}) AND seq > seated.seq ORDER BY seq LIMIT 1
    ) next
    WHERE next.kind = 'SPLIT_CHANGED' AND (s.began_at IS NOT NULL OR next.at < seated.at + interval '1 second')
  )
  UPDATE seat SET is_from_split = true WHERE id IN (SELECT id FROM given)`;

/** A seat in a drafting group ends with that at the round table of its text. */
const TO_END = `
  WITH given AS (
    SELECT * FROM seat s WHERE is_from_split
      AND EXISTS (SELECT FROM agenda_item WHERE round_table_id = s.round_table_id AND plenary_item_id IS NULL)
  )
  SELECT s.conference_id AS "conferenceId", s.round_table_id AS "roundTableId", array_agg(s.id) AS "seatIds",
    (SELECT is_trail_closed FROM live_topic WHERE topic_id = s.conference_id) AS "isTrailClosed"
  FROM given JOIN seat s ON s.delegation_id = given.delegation_id AND s.ended_at IS NULL
  WHERE s.id = given.id OR s.round_table_id IN (
    SELECT g.round_table_id FROM drafting_group g JOIN recommendation r ON r.id = g.origin_id
    WHERE r.round_table_id = given.round_table_id)
  GROUP BY 1, 2`;

const HASH = `
  SELECT encode(sha256(convert_to(jsonb_build_array(x.id, x.kind, x.region_id, x.code, x.title, x.title_translations,
    ARRAY(SELECT jsonb_build_array(s.id, s.delegation_id, s.delegation_kind,
            (extract(epoch FROM s.began_at) * 1000000)::bigint, (extract(epoch FROM s.ended_at) * 1000000)::bigint)
          FROM seat s WHERE s.round_table_id = x.id ORDER BY s.id))::text, 'UTF8')), 'hex') AS hash
  FROM round_table x WHERE x.id = $1`;

/** A closed round table keeps its last attendance. A record needs an account, and gets that of the check-in. */
const CHECK_OUT = `
  INSERT INTO presence_record (id, seat_id, delegation_id, delegate_id, number, recorded_by, source)
  SELECT gen_random_uuid(), seat_id, delegation_id, delegate_id, number + 1, recorded_by, 'WITHDRAWN' FROM (
    SELECT DISTINCT ON (p.seat_id, p.delegate_id) p.*
    FROM seat s JOIN round_table t ON t.id = s.round_table_id AND t.state <> 'CLOSED' JOIN presence_record p ON p.seat_id = s.id
    WHERE s.id = ANY($1) ORDER BY p.seat_id, p.delegate_id, p.number DESC
  ) newest WHERE number % 2 = 1`;

const PUBLISH = `
  WITH topic AS (
    UPDATE live_topic t SET last_seq = t.last_seq + 1, mark = 1 + floor(random() * 2147483646) FROM live_topic earlier
    WHERE t.topic_id = $1 AND earlier.topic_id = t.topic_id RETURNING t.topic_id, t.last_seq, t.mark, earlier.mark AS prior
  )
  INSERT INTO live_event (scope_id, topic_id, seq, mark, prior, kind, body, record)
  SELECT topic_id, topic_id, last_seq, mark, prior, 'ROUND_TABLES_CHANGED', jsonb_build_object('conferenceId', topic_id), $2::jsonb
  FROM topic`;
