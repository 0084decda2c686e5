import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { Presentation } from "./presentation.entity.js";
import { PollsChangedEvent, QuestionSupportChangedEvent } from "./presentation.events.js";
import { presenterTopicOf } from "./presenter-topic.js";

/** The shortest time between two publications of the counts of a presentation, by all nodes together. */
const PAUSE_MS = 400;
/** How long a node waits before it looks for changes, or looks again for those that were not due. */
const DELAY_MS = 100;

/**
 * Publishes the counts of support and of answers, which hundreds of people change at the same moment. A change only
 * leaves a row in `changed_count`. The transaction that publishes it deletes the row, so a crash loses nothing.
 */
export class CountPublisher {
  private timer: NodeJS.Timeout | undefined;
  /** Runs follow each other, and never reject. */
  private running: Promise<void> = Promise.resolve();
  private isStopped = false;

  constructor(
    private readonly transactions: Transactions,
    private readonly log: (message: string, error: unknown) => void,
  ) {}

  /** Call it in each transaction that adds rows to `changed_count`. */
  wakeAfter(tx: Transaction): void {
    tx.afterCommit(() => this.wake());
  }

  /** Looks for changes in a moment. */
  wake(): void {
    if (this.isStopped) return;
    this.timer ??= setTimeout(() => {
      this.look().catch((error: unknown) => this.log("counts could not be published; retrying", error));
    }, DELAY_MS).unref();
  }

  /** Looks for changes now, also for those that a stopped node has left. */
  look(): Promise<void> {
    const run = this.running.then(() => this.publishDue());
    this.running = run.catch(() => undefined);
    return run;
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    clearTimeout(this.timer);
    await this.running;
  }

  /** Notes that the support of a question has changed by a step other than supporting it. */
  async noteSupportChange(tx: Transaction, presentationId: string, questionId: string): Promise<void> {
    await tx.query("INSERT INTO changed_count (id, presentation_id, question_id) VALUES (gen_random_uuid(), $1, $2)", [
      presentationId,
      questionId,
    ]);
    this.wakeAfter(tx);
  }

  private async publishDue(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = undefined;
    const changed: { id: string; isDue: boolean }[] = await this.transactions.read((tx) =>
      queryPrepared(tx, "changed_counts", CHANGED, []),
    );
    if (changed.length > 0) this.wake();
    for (const { id, isDue } of changed) if (isDue) await this.transactions.run(null, (tx) => publishCounts(tx, id));
  }
}

const IS_DUE = "(next_counts_at IS NULL OR next_counts_at <= clock_timestamp())";

const CHANGED = `
  SELECT presentation_id AS id, ${IS_DUE} AS "isDue"
  FROM (SELECT DISTINCT presentation_id FROM changed_count) c LEFT JOIN presentation_feed USING (presentation_id)`;

// Of several nodes, one gets the row. The others wait for its lock and then find that nothing is due.
const TAKE = `
  WITH turn AS (
    UPDATE presentation_feed SET next_counts_at = clock_timestamp() + interval '${PAUSE_MS} milliseconds'
    WHERE presentation_id = $1 AND ${IS_DUE} RETURNING presentation_id
  ), taken AS (
    DELETE FROM changed_count WHERE presentation_id IN (SELECT presentation_id FROM turn) RETURNING question_id
  )
  SELECT DISTINCT question_id AS "questionId" FROM taken ORDER BY 1`;

async function publishCounts(tx: Transaction, presentationId: string): Promise<void> {
  const presenterTopicId = await presenterTopicOf(tx, presentationId);
  const { roundTableId } = await tx.findOneByOrFail(Presentation, { id: presentationId });
  const taken: { questionId: string | null }[] = await tx.query(TAKE, [presentationId]);
  const questionIds = taken.flatMap(({ questionId }) => questionId ?? []);
  if (questionIds.length > 0) tx.publish(QuestionSupportChangedEvent, roundTableId, { presentationId, questionIds });
  if (taken.some(({ questionId }) => questionId === null)) tx.publish(PollsChangedEvent, presenterTopicId, {});
}
