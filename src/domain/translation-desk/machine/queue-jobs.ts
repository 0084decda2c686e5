/** Fills the queue of the engine from the event log, so that no mutation waits for it or has to know of it. */
import { hash } from "node:crypto";
import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { lockTranslations } from "../../translation/stored-translations.js";
import { PassageKind } from "../../translation/translation.enums.js";
import { IRRELEVANT_KINDS } from "../irrelevant-kinds.js";
import { readPassages } from "../read-passages.js";
import { type DeskPassage, needsMachine, tasksOf } from "../tasks.rules.js";

/** SQL condition: the round table `t` of the conference `c` is over. */
export const IS_OVER = "(t.state IN ('CLOSED', 'CANCELLED') OR c.state = 'CLOSED')";

const BEHIND = `
  SELECT t.id FROM translation_consent k JOIN conference c ON c.id = k.conference_id JOIN round_table t ON t.conference_id = c.id
  JOIN live_topic l ON l.topic_id = t.id LEFT JOIN translation_scan s ON s.round_table_id = t.id
  WHERE k.destination = $1 AND CASE WHEN ${IS_OVER} THEN s.seq IS NOT NULL
    ELSE s.seq IS NULL OR s.seq <> l.last_seq OR s.locales <> c.working_languages END`;

/** Returns the round tables at which something has happened since `queueJobs`. */
export async function findChangedRoundTables(tx: EntityManager, destination: string): Promise<string[]> {
  return (await queryPrepared<{ id: string }>(tx, "translation_behind", BEHIND, [destination])).map(({ id }) => id);
}

interface Changes {
  readonly conferenceId: string;
  readonly locales: Locale[];
  readonly isOff: boolean;
  readonly seq: string;
  /** The objects that the new events name; null if everything must be read. */
  readonly subjectIds: string[] | null;
}

// The removal of a text hides its comments, which its event does not name. Nor does a change of the agenda name its items.
const CHANGES = `
  SELECT c.id AS "conferenceId", c.working_languages AS locales, l.last_seq AS seq,
    ${IS_OVER} OR NOT EXISTS (SELECT FROM translation_consent WHERE conference_id = c.id) AS "isOff",
    CASE WHEN s.locales = c.working_languages AND s.seq BETWEEN l.low_seq - 1 AND l.last_seq
      AND NOT EXISTS (SELECT FROM live_event WHERE topic_id = t.id AND seq > s.seq AND kind IN ('RECOMMENDATION_REMOVED', 'AGENDA_CHANGED'))
    THEN ARRAY(
      SELECT DISTINCT e.body ->> key FROM live_event e,
        unnest('{ideaId,topicId,breakoutId,commentId,questionId,pollId,strawPollId,recommendationId,amendmentId}'::text[]) key
      WHERE e.topic_id = t.id AND e.seq > s.seq AND e.kind <> ALL($2) AND e.body ->> key IS NOT NULL
        AND NOT (key = 'recommendationId' AND e.body ? 'commentId')
    ) END AS "subjectIds"
  FROM round_table t JOIN conference c ON c.id = t.conference_id JOIN live_topic l ON l.topic_id = t.id
  LEFT JOIN translation_scan s ON s.round_table_id = t.id WHERE t.id = $1`;

const SCANNED = `
  INSERT INTO translation_scan (round_table_id, seq, locales) VALUES ($1, $2, $3)
  ON CONFLICT (round_table_id) DO UPDATE SET seq = $2, locales = $3`;

// A job with the same wording stays as it is, also one that is under way or has failed.
const QUEUE = `
  WITH wanted AS (
    SELECT * FROM json_to_recordset($3::json) AS w("subjectId" uuid, part text, locale text, original text, "originalLocale" text,
      "wordingHash" text, priority int)
  ), dropped AS (
    DELETE FROM translation_job j WHERE round_table_id = $1 AND ($2::uuid[] IS NULL OR subject_id = ANY($2))
      AND NOT EXISTS (SELECT FROM wanted w WHERE (w."subjectId", w.part, w.locale) = (j.subject_id, j.part, j.locale))
  )
  INSERT INTO translation_job AS j (subject_id, part, locale, original, original_locale, wording_hash, priority, round_table_id, due_at)
  SELECT *, $1, now() FROM wanted
  ON CONFLICT (subject_id, part, locale) DO UPDATE SET original = excluded.original, original_locale = excluded.original_locale,
    wording_hash = excluded.wording_hash, priority = excluded.priority, failure_count = 0,
    due_at = CASE WHEN j.wording_hash = excluded.wording_hash THEN j.due_at ELSE now() END
  WHERE j.wording_hash <> excluded.wording_hash OR j.priority > excluded.priority AND j.failure_count = 0`;

/** Queues the new words of a round table for each working language, and drops the jobs that are no longer needed. */
export async function queueJobs(tx: EntityManager, roundTableId: string): Promise<void> {
  await lockTranslations(tx, roundTableId);
  const [changes] = await queryPrepared<Changes>(tx, "translation_changes", CHANGES, [roundTableId, IRRELEVANT_KINDS]);
  if (!changes || changes.isOff) return dropJobs(tx, roundTableId);
  const { conferenceId, locales, seq, subjectIds } = changes;
  await queryPrepared(tx, "translation_scanned", SCANNED, [roundTableId, seq, locales]);
  if (subjectIds?.length === 0) return;
  const jobs = tasksOf(await readPassages(tx, roundTableId, subjectIds), locales)
    .filter(needsMachine)
    .map(({ passage, locale }) => {
      const { subjectId, part, original, originalLocale } = passage;
      const wordingHash = hash("sha256", `${conferenceId} ${originalLocale} ${original}`, "base64url");
      return {
        subjectId,
        part,
        locale,
        original,
        originalLocale,
        wordingHash,
        priority: priorityOf(passage, subjectIds !== null),
      };
    });
  await queryPrepared(tx, "queue_translations", QUEUE, [roundTableId, subjectIds, JSON.stringify(jobs)]);
}

/** The caller must have taken `lockTranslations()`. */
export async function dropJobs(tx: EntityManager, roundTableId: string): Promise<void> {
  for (const table of ["translation_job", "translation_scan"])
    await tx.query(`DELETE FROM ${table} WHERE round_table_id = $1`, [roundTableId]);
}

/** What the room looks at comes before what it has just written, and that before older words and whole texts. */
function priorityOf({ kind, isOnScreen, inText }: DeskPassage, isNew: boolean): number {
  if (!inText) return isOnScreen ? 0 : isNew ? 1 : 3;
  return isOnScreen || kind === PassageKind.AMENDMENT ? 2 : 4;
}
