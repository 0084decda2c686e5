import type { Keys } from "../../platform/auth/keys.js";
import type { Database } from "../../platform/database/database.js";
import { Semaphore } from "../../platform/kernel/semaphore.js";
import { type Attempt, countDueMails, finishAttempt, releaseAttempt, startAttempt } from "./attempts.js";
import { composeMail } from "./compose-mail.rules.js";
import type { DemoMailbox } from "./demo-mailbox.service.js";
import { MailFailure } from "./mail.enums.js";
import type { MailSettings } from "./mail-settings.rules.js";
import { sendBySmtp, type SendFailure } from "./smtp.js";

/** Large providers allow no more connections for one account. */
const PARALLEL_MAILS = 3;
/** How long a server that stops still waits for the mail server. */
const STOP_WAIT_MS = 2_000;

/** Sends the mails of all conferences. Every server runs one sender. No database connection is in use while a mail is sent. */
export class MailSender {
  private readonly loops = new Set<Promise<void>>();
  private readonly requests = new Set<AbortController>();
  /** All loops share one database connection, so that votes do not wait for mails. */
  private readonly connection = new Semaphore(1, 10_000);
  private isStopping = false;
  /** Why the mail server could not be used at the last attempt; null if it could. */
  private outage: string | null = null;

  /** Without `settings`, all mails go to the mailbox of the demo. */
  constructor(
    private readonly database: Database,
    private readonly keys: Keys,
    private readonly settings: MailSettings | null,
    private readonly demoMailbox: DemoMailbox,
    private readonly timeoutMilliseconds: number,
    private readonly log: (message: string, error?: unknown) => void,
  ) {}

  /** Starts to send what is due. Does not wait for the mail server. */
  async poll(): Promise<void> {
    const due = await this.database.read((tx) => countDueMails(tx, PARALLEL_MAILS - this.loops.size));
    for (let started = 0; started < due; started += 1) {
      const loop: Promise<void> = this.sendDue()
        .catch((error: unknown) => this.log("sending a mail failed; retrying", error))
        .finally(() => this.loops.delete(loop));
      this.loops.add(loop);
    }
  }

  /** Starts no more attempts. Those that do not end soon are aborted, and the next server repeats them at once. */
  async stop(): Promise<void> {
    this.isStopping = true;
    const timer = setTimeout(() => this.requests.forEach((request) => request.abort()), STOP_WAIT_MS);
    await Promise.all(this.loops);
    clearTimeout(timer);
  }

  private async sendDue(): Promise<void> {
    while (!this.isStopping) {
      const attempt = await this.transaction((tx) => startAttempt(tx, this.keys));
      if (!attempt) return;
      if (attempt === "dropped") continue;
      const result = await this.send(attempt);
      if (result === "stopped") return this.transaction((tx) => releaseAttempt(tx, attempt));
      await this.transaction((tx) => finishAttempt(tx, this.keys, attempt, result));
      // During an outage, each loop tries one mail per poll instead of thousands in a row.
      if (this.outage !== null) return;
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
    const result = await sendBySmtp(this.settings, message, controller.signal);
    this.requests.delete(controller);
    clearTimeout(timer);
    if (result && this.isStopping && controller.signal.aborted) return "stopped";
    this.noteOutage(result);
    return result;
  }

  /** Logs an outage when it begins, and not for each mail. */
  private noteOutage(result: SendFailure | null): void {
    const isAboutMail = !result || result.failure === MailFailure.REFUSED || result.failure === MailFailure.DEFERRED;
    const outage = isAboutMail ? null : `${result.failure}: ${result.cause}`;
    if (outage !== null && outage !== this.outage) this.log(`the mail server cannot be used (${outage}); retrying`);
    this.outage = outage;
  }

  private readonly transaction: Database["transaction"] = (work) =>
    this.connection.run(() => this.database.transaction(work));
}
