import { setTimeout as sleep } from "node:timers/promises";
import type { Keys } from "../../platform/auth/keys.js";
import type { Database } from "../../platform/database/database.js";
import { uuidv4 } from "../../platform/kernel/ids.js";
import { Semaphore } from "../../platform/kernel/semaphore.js";
import { type Attempt, countDueMails, finishAttempt, releaseAttempt, type Sender, startAttempt } from "./attempts.js";
import { composeMail } from "./compose-mail.rules.js";
import type { DemoMailbox } from "./demo-mailbox.service.js";
import type { MailSettings } from "./mail-settings.rules.js";
import {
  hasWaitingMails,
  type QueueMetrics,
  readQueue,
  readQueueMetrics,
  releaseQueue,
  shortenPause,
} from "./queue-state.js";
import type { SendFailure } from "./send-failure.rules.js";
import { MAXIMUM_CONNECTIONS, SmtpPool } from "./smtp.js";

/** How long a node that stops still waits for the mail server and the database. */
const STOP_WAIT_MS = 2_000;
const RECORD_AGAIN_MS = 500;

/**
 * Sends the mails of all conferences. Every node runs one sender, but only the one with the lease of the queue uses the mail
 * server. No database connection is in use while a mail is sent.
 */
export class MailSender implements Sender {
  readonly id = uuidv4();
  readonly leaseIds = new Set<string>();
  private readonly loops = new Set<Promise<void>>();
  private readonly requests = new Set<AbortController>();
  /** All loops share one database connection, so that votes do not wait for mails. */
  private readonly connection = new Semaphore(1, 10_000);
  private pool: SmtpPool | null = null;
  private hasPolled = false;
  private isStopping = false;
  private isAborted = false;
  /** Why the last mail got no reply; null if it got one. The log has a line only when this changes. */
  private outage: string | null = null;

  /** Without `settings`, all mails go to the mailbox of the demo. */
  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
    readonly settings: MailSettings | null,
    private readonly demoMailbox: DemoMailbox,
    private readonly timeoutMilliseconds: number,
    private readonly log: (message: string, error?: unknown) => void,
  ) {}

  /** Starts to send what is due. Does not wait for the mail server. */
  async poll(): Promise<void> {
    if (!this.hasPolled && this.settings) await this.transaction(shortenPause);
    this.hasPolled = true;
    if (this.loops.size === MAXIMUM_CONNECTIONS || !(await this.database.read(hasWaitingMails))) return;
    const queue = await this.database.read((tx) => readQueue(tx, this.id));
    const due = await this.database.read((tx) => countDueMails(tx, this, queue, MAXIMUM_CONNECTIONS - this.loops.size));
    for (let started = 0; started < due; started += 1) {
      const loop: Promise<void> = this.sendDue()
        .catch((error: unknown) => this.log("sending a mail failed; retrying", error))
        .finally(() => this.loops.delete(loop));
      this.loops.add(loop);
    }
  }

  /** Without a mail server, failures of earlier settings raise no alert. */
  async readMetrics(): Promise<QueueMetrics> {
    const metrics = await this.database.read(readQueueMetrics);
    return this.settings ? metrics : { ...metrics, rejectedCount: 0, unansweredCount: 0 };
  }

  /** Starts no more attempts. Those that do not end soon are aborted, and the next node repeats them at once. */
  async stop(): Promise<void> {
    this.isStopping = true;
    const timer = setTimeout(() => {
      this.isAborted = true;
      for (const request of this.requests) request.abort();
    }, STOP_WAIT_MS);
    await Promise.all(this.loops);
    clearTimeout(timer);
    await this.pool?.close();
    // If this fails, the lease expires.
    if (this.settings) await this.transaction((tx) => releaseQueue(tx, this.id)).catch(() => undefined);
  }

  private async sendDue(): Promise<void> {
    while (!this.isStopping) {
      const attempt = await this.transaction((tx) => startAttempt(tx, this.keys, this));
      if (!attempt) return;
      if (attempt === "dropped") continue;
      this.leaseIds.add(attempt.leaseId);
      try {
        const result = await this.send(attempt);
        if (result === "stopped") return await this.transaction((tx) => releaseAttempt(tx, attempt));
        this.noteOutage(result, await this.record(attempt, result));
        // While connections break, each loop tries one mail per poll instead of thousands in a row.
        if (result?.isUncertain) return;
      } finally {
        this.leaseIds.delete(attempt.leaseId);
      }
    }
  }

  private async send(attempt: Attempt): Promise<SendFailure | "stopped" | null> {
    if (this.isStopping) return "stopped";
    if (!this.settings || attempt.isDemo) {
      this.demoMailbox.add(attempt, composeMail(attempt, "", attempt.token));
      return null;
    }
    const message = composeMail(attempt, this.settings.origin, attempt.token);
    const controller = new AbortController();
    const timer = setTimeout(() => controller.abort(), this.timeoutMilliseconds);
    this.requests.add(controller);
    this.pool ??= new SmtpPool(this.settings);
    const result = await this.pool.send(message, controller.signal);
    this.requests.delete(controller);
    clearTimeout(timer);
    // The connection itself may be the cause: its token has expired, or it has a limit of its own.
    if (attempt.isProbe && result?.pauseReason) await this.pool.close();
    return result && this.isAborted ? "stopped" : result;
  }

  /** Repeats `finishAttempt` until the database takes it, because a mail without a result would be sent again. */
  private async record(attempt: Attempt, result: SendFailure | null): Promise<boolean> {
    for (let isFirst = true; ; isFirst = false) {
      try {
        return await this.transaction((tx) => finishAttempt(tx, this.keys, this, attempt, result));
      } catch (error) {
        if (this.isAborted) throw error;
        if (isFirst) this.log("recording the result of a mail failed; retrying", error);
        await sleep(RECORD_AGAIN_MS);
      }
    }
  }

  private noteOutage(result: SendFailure | null, hasPaused: boolean): void {
    if (result && hasPaused)
      return this.log(`the mail server cannot be used (${result.pauseReason}: ${result.cause}); the queue is paused`);
    const outage = result?.isUncertain ? `${result.failure}: ${result.cause}` : null;
    if (outage !== null && outage !== this.outage) this.log(`the mail server cannot be used (${outage}); retrying`);
    this.outage = outage;
  }

  private readonly transaction: Database["transaction"] = (work) =>
    this.connection.run(() => this.database.transaction(work));
}
