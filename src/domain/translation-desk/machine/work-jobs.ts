/** Takes jobs from the queue of the engine, and stores what became of them. No transaction is open in between. */
import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import { lockTranslations, storeTranslations } from "../../translation/stored-translations.js";
import { publishTranslations } from "../../translation/translation.events.js";
import { passagesOf } from "../../translation/translation.loaders.js";
import { concernsWholeEngine, EngineFailure, type EngineResult } from "../engine/engine-failure.rules.js";
import type { EngineSettings } from "../engine/engine-settings.rules.js";
import type { TranslationJob } from "./machine.entity.js";
import { IS_OVER } from "./queue-jobs.js";

export type ClaimedJob = Pick<
  TranslationJob,
  "subjectId" | "part" | "locale" | "roundTableId" | "original" | "originalLocale" | "wordingHash"
> & {
  /** What the engine has answered for the same wording of another passage. */
  readonly knownText: string | null;
};

export interface Outcome {
  readonly job: ClaimedJob;
  readonly result: EngineResult;
}

/** After the time limit of its request, another server takes over the job of one that has crashed. */
const LEASE_MARGIN_MS = 10_000;
export const MAX_FAILURES = 3;
/** The words may be the cause of these, so they go to the end of the queue, and after `MAX_FAILURES` they pause. */
const SUSPECT = [EngineFailure.TIMEOUT, EngineFailure.SERVER_ERROR];
const LAST_PRIORITY = 5;

// A job waits while another one with its wording is under way, and then finds that answer.
const CLAIM = `
  WITH due AS (
    SELECT j.subject_id, j.part, j.locale, j.wording_hash FROM translation_job j
    WHERE j.due_at <= now() AND EXISTS (
        SELECT FROM round_table t JOIN conference c ON c.id = t.conference_id JOIN translation_consent k ON k.conference_id = c.id
        WHERE t.id = j.round_table_id AND k.destination = $1 AND NOT ${IS_OVER} OFFSET 0)
      AND NOT EXISTS (SELECT FROM translation_job WHERE wording_hash = j.wording_hash AND locale = j.locale AND due_at > now() OFFSET 0)
    ORDER BY j.priority, j.queued_at LIMIT $2 FOR UPDATE SKIP LOCKED
  )
  UPDATE translation_job j SET due_at = now() + make_interval(secs => $3)
  FROM (SELECT DISTINCT ON (wording_hash, locale) * FROM due) d WHERE (j.subject_id, j.part, j.locale) = (d.subject_id, d.part, d.locale)
  RETURNING j.subject_id AS "subjectId", j.part, j.locale, j.round_table_id AS "roundTableId", j.original,
    j.original_locale AS "originalLocale", j.wording_hash AS "wordingHash",
    (SELECT text FROM translation WHERE wording_hash = j.wording_hash AND locale = j.locale LIMIT 1) AS "knownText"`;

export async function hasDueJobs(tx: EntityManager): Promise<boolean> {
  return (
    (await queryPrepared(tx, "translation_due", "SELECT FROM translation_job WHERE due_at <= now() LIMIT 1", []))
      .length > 0
  );
}

export async function claimJobs(
  tx: EntityManager,
  { destination, timeoutMs }: EngineSettings,
  count: number,
): Promise<ClaimedJob[]> {
  // Otherwise two servers could each take one of two jobs with the same wording.
  await queryPrepared(
    tx,
    "lock_translation_jobs",
    "SELECT pg_advisory_xact_lock(hashtextextended('translation jobs', 0))",
    [],
  );
  return queryPrepared(tx, "claim_translations", CLAIM, [destination, count, (timeoutMs + LEASE_MARGIN_MS) / 1_000]);
}

const ANSWERED = `
  DELETE FROM translation_job j USING json_to_recordset($1::json) AS a("subjectId" uuid, part text, locale text, "wordingHash" text)
  WHERE (j.subject_id, j.part, j.locale, j.wording_hash) = (a."subjectId", a.part, a.locale, a."wordingHash")
  RETURNING j.subject_id AS "subjectId", j.part, j.locale, j.wording_hash AS "wordingHash"`;

const WORDING = "(subject_id, part, locale, wording_hash) = ($1, $2, $3, $4)";
const RELEASED = `UPDATE translation_job SET due_at = now() WHERE ${WORDING}`;
const FAILED = `
  UPDATE translation_job SET failure_count = greatest(failure_count + 1, $5), priority = ${LAST_PRIORITY}, queued_at = now(),
    due_at = CASE WHEN greatest(failure_count + 1, $5) < ${MAX_FAILURES} THEN now() END
  WHERE ${WORDING}`;

const NOTE_FAILURE = `
  UPDATE translation_consent SET failure = $2 WHERE conference_id IN (
    SELECT k.conference_id FROM translation_consent k JOIN round_table t USING (conference_id)
    WHERE t.id = $1 AND k.failure IS DISTINCT FROM $2 FOR UPDATE OF k SKIP LOCKED)`;

/** An answer is dropped if its words were edited, withdrawn, erased or translated by a person meanwhile. */
export async function finishJobs(tx: Transaction, roundTableId: string, outcomes: readonly Outcome[]): Promise<void> {
  await lockTranslations(tx, roundTableId);
  for (const { job, result } of outcomes) if ("failure" in result) await failJob(tx, job, result.failure);
  const { result: latest } = outcomes.at(-1)!;
  const failure = "failure" in latest ? latest.failure : null;
  if (failure !== EngineFailure.CANCELLED)
    await queryPrepared(tx, "note_engine_failure", NOTE_FAILURE, [roundTableId, failure]);
  const answers = outcomes.flatMap(({ job, result }) => ("text" in result ? { ...job, text: result.text } : []));
  if (answers.length > 0) await storeAnswers(tx, answers);
}

async function failJob(tx: Transaction, job: ClaimedJob, failure: EngineFailure): Promise<void> {
  const { subjectId, part, locale, wordingHash } = job;
  const leastCount = concernsWholeEngine(failure) ? Number(SUSPECT.includes(failure)) : MAX_FAILURES;
  if (leastCount === 0) await tx.query(RELEASED, [subjectId, part, locale, wordingHash]);
  else await tx.query(FAILED, [subjectId, part, locale, wordingHash, leastCount]);
}

async function storeAnswers(
  tx: Transaction,
  answers: readonly (ClaimedJob & { readonly text: string })[],
): Promise<void> {
  const keys = answers.map(({ subjectId, part, locale, wordingHash }) => ({ subjectId, part, locale, wordingHash }));
  const ended = await queryPrepared<ClaimedJob>(tx, "translations_answered", ANSWERED, [JSON.stringify(keys)]);
  const byKey = new Map(answers.map((answer) => [keyOf(answer), answer]));
  const wanted = ended.map((job) => byKey.get(keyOf(job))!);
  await storeTranslations(
    tx,
    wanted.map((answer) => ({ ...answer, isByMachine: true, savedById: null })),
  );
  // Drafts of texts and amendments are no passages of the discussion, so readers learn nothing of them.
  const passages = await passagesOf({ read: (work) => work(tx) }, [
    ...new Set(wanted.map(({ subjectId }) => subjectId)),
  ]);
  publishTranslations(tx, passages.flat());
}

const keyOf = ({ subjectId, part, locale, wordingHash }: ClaimedJob): string =>
  `${subjectId} ${part} ${locale} ${wordingHash}`;
