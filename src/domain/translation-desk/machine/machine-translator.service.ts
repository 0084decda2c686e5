import type { Transactions } from "../../../event-log/transactions.js";
import { concernsWholeEngine, EngineFailure, type EngineResult } from "../engine/engine-failure.rules.js";
import type { EngineSettings } from "../engine/engine-settings.rules.js";
import { translate } from "../engine/translate.js";
import { findChangedRoundTables, queueJobs } from "./queue-jobs.js";
import { retryFailedJobs } from "./retry-jobs.js";
import { type ClaimedJob, claimJobs, finishJobs, hasDueJobs, type Outcome } from "./work-jobs.js";

/** While the engine fails, the pause between two requests doubles from the first value to the second, in milliseconds. */
const PAUSES = { shortest: 500, longest: 15_000 };

/** Works the queue of the engine on this node. Requests run between the calls of `run`, and hold no connection to the database. */
export class MachineTranslator {
  private readonly requests = new Set<Promise<void>>();
  /** What waits for the next call of `run`, which stores it together. */
  private outcomes: Outcome[] = [];
  private claiming: Promise<void> | null = null;
  /** Zero while the engine answers. */
  private pauseMs = 0;
  /** By `performance.now()`. */
  private pausedUntil = 0;
  /** What the engine has asked for with Retry-After. A late answer to another request does not end this pause. */
  private refusedUntil = 0;
  private isStart = true;
  private readonly stopping = new AbortController();

  constructor(
    private readonly transactions: Transactions,
    private readonly settings: EngineSettings,
    private readonly log: (message: string, error?: unknown) => void,
  ) {}

  /** Calls must not overlap. */
  async run(): Promise<void> {
    if (this.isStart) await this.retryFailed();
    await this.storeOutcomes();
    const changed = await this.transactions.read((tx) => findChangedRoundTables(tx, this.settings.destination));
    for (const id of changed) await this.transactions.run(null, (tx) => queueJobs(tx, id));
    if (this.freeSlots() > 0 && (await this.transactions.read(hasDueJobs))) this.startRequests();
  }

  async retryFailed(): Promise<void> {
    await this.transactions.run(null, (tx) => retryFailedJobs(tx, this.settings.destination, this.isStart));
    this.isStart = false;
  }

  /** Ends the requests, so that another node can repeat them at once. */
  async stop(): Promise<void> {
    this.stopping.abort();
    await this.claiming;
    await Promise.all(this.requests);
    await this.storeOutcomes();
  }

  /** If that fails, the jobs are due again when their lease ends. */
  private async storeOutcomes(): Promise<void> {
    const byRoundTable = Map.groupBy(this.outcomes, ({ job }) => job.roundTableId);
    this.outcomes = [];
    for (const [id, outcomes] of byRoundTable)
      await this.transactions
        .run(null, (tx) => finishJobs(tx, id, outcomes))
        .catch((error: unknown) => this.log("machine translations could not be stored; retrying later", error));
  }

  /** After a failure, one request finds out whether the engine is back. */
  private freeSlots(): number {
    if (this.stopping.signal.aborted || performance.now() < Math.max(this.pausedUntil, this.refusedUntil)) return 0;
    return (this.pauseMs > 0 ? 1 : this.settings.concurrency) - this.requests.size;
  }

  private startRequests(): void {
    this.claiming ??= this.claimWhileFree()
      .catch((error: unknown) => this.log("the queue of machine translations could not be read; retrying", error))
      .finally(() => (this.claiming = null));
  }

  private async claimWhileFree(): Promise<void> {
    for (let count = this.freeSlots(); count > 0; count = this.freeSlots()) {
      const jobs = await this.transactions.run(null, (tx) => claimJobs(tx, this.settings, count));
      if (jobs.length === 0) return;
      for (const job of jobs)
        if (job.knownText === null) this.send(job);
        else this.outcomes.push({ job, result: { text: job.knownText } });
    }
  }

  private send(job: ClaimedJob): void {
    const words = { text: job.original, from: job.originalLocale, to: job.locale };
    const request = translate(this.settings, words, this.stopping.signal).then((result) => {
      this.requests.delete(request);
      this.outcomes.push({ job, result });
      this.notePause(result);
      this.startRequests();
    });
    this.requests.add(request);
  }

  private notePause(result: EngineResult): void {
    const failure = "failure" in result && concernsWholeEngine(result.failure) ? result.failure : null;
    if (failure === EngineFailure.CANCELLED) return;
    if (failure && this.pauseMs === 0) this.log(`the translation engine cannot be used (${failure}); retrying`);
    this.pauseMs = failure ? Math.min(Math.max(2 * this.pauseMs, PAUSES.shortest), PAUSES.longest) : 0;
    this.pausedUntil = performance.now() + this.pauseMs;
    if ("failure" in result && result.retryAfterMs)
      this.refusedUntil = Math.max(this.refusedUntil, performance.now() + result.retryAfterMs);
  }
}
