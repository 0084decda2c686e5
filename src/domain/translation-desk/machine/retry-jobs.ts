import type { EntityManager } from "typeorm";
import { MAX_FAILURES } from "./work-jobs.js";

/** The pause after the machine has given up on a wording. It doubles with each further failure. */
const FIRST_PAUSE_SECONDS = 300;

// A locked job is being changed or dropped. Waiting for it could deadlock, because this takes no lock of a round table.
const RETRY = `
  UPDATE translation_job SET due_at = now(), failure_count = CASE WHEN $2 THEN 0 ELSE failure_count END
  WHERE (subject_id, part, locale) IN (
    SELECT j.subject_id, j.part, j.locale FROM translation_job j JOIN round_table t ON t.id = j.round_table_id
    JOIN translation_consent k USING (conference_id)
    WHERE j.due_at IS NULL AND k.destination = $1
      AND ($2 OR extract(epoch FROM now() - j.queued_at) >= ${FIRST_PAUSE_SECONDS} * 2 ^ (j.failure_count - ${MAX_FAILURES}))
    FOR UPDATE OF j SKIP LOCKED)`;

/**
 * Puts failed jobs at the end of the queue again when their pause is over, because the engine may have been repaired.
 * With `isStart`, none waits for its pause: this node may have new settings.
 */
export async function retryFailedJobs(tx: EntityManager, destination: string, isStart: boolean): Promise<void> {
  await tx.query(RETRY, [destination, isStart]);
}
