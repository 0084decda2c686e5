import { setTimeout as sleep } from "node:timers/promises";
import { Gauge, type Registry } from "@prometheus-io/client";
import { scopesBehind } from "../audit-trail/store.js";
import { countMissingKeys } from "../domain/ballot/secret/count-missing-keys.js";
import { RedisStreamTransport } from "../event-log/redis-stream-transport.js";
import type { MailSender } from "../extensions/mail/mail-sender.service.js";
import { countFailingWebhooks } from "../extensions/webhooks/count-failing-webhooks.js";
import type { Infrastructure } from "./infrastructure.js";
import { readinessCheck, TIMEOUT_MS } from "./readiness.js";

type OnError = (message: string, error: unknown) => void;
type Read<T> = () => Promise<T | null>;

/**
 * Adds the gauges that depend on PostgreSQL, Redis or the keys of ballots. Each scrape reads them anew, so they are right without
 * traffic, and if a background job hangs. A value that cannot be read in time is NaN.
 */
export function addHealthMetrics(
  registry: Registry,
  { database, transport, keyStore, webhookDestinations }: Infrastructure,
  mail: MailSender,
  onError: OnError,
): void {
  const gauge = (name: string, help: string, read: Read<number | undefined>): Gauge =>
    new Gauge({
      name: `rotunda_${name}`,
      help,
      registers: [registry],
      async collect() {
        this.set((await read()) ?? NaN);
      },
    });
  const readiness = readinessCheck(database);
  const redis = inTime(async () => transport instanceof RedisStreamTransport && transport.isWorking(), onError);
  const trail = inTime(async () => {
    const scopes = await database.read(scopesBehind);
    return Math.max(0, ...scopes.map(({ seconds }) => seconds));
  }, onError);
  const keys = inTime(() => countMissingKeys(database, keyStore), onError);
  const webhooks = inTime(async () => (webhookDestinations ? database.read(countFailingWebhooks) : 0), onError);
  const mails = inTime(() => mail.readMetrics(), onError);

  gauge("ready", "1 if this node can write to the database, also while it drains; else 0.", async () =>
    Number((await readiness()) !== "unavailable"),
  );
  gauge("disk_full_age_seconds", "Time since a write of this node failed because a disk was full; else +Inf.", () =>
    Promise.resolve((performance.now() - database.diskFullAt) / 1_000),
  );
  gauge("redis_lost", "1 if this node uses Redis, and cannot write or read a stream; else 0.", async () =>
    Number(transport instanceof RedisStreamTransport && !(await redis())),
  );
  gauge("trail_lag_seconds", "How long the oldest event has waited for its audit trail entry.", trail);
  gauge("ballot_keys_missing", "Open secret ballots whose key this node lacks.", keys);
  gauge("webhooks_failing", "Webhooks whose last attempt failed, or whose deliveries are overdue.", webhooks);
  for (const [key, name, help] of MAIL_GAUGES) gauge(name, help, async () => (await mails())?.[key]);
  gauge("health_checks_failed", "Checks of audit trail, ballot keys, webhooks and mail without a result.", async () => {
    const results = await Promise.all([trail(), keys(), webhooks(), mails()]);
    return results.filter((result) => result === null).length;
  });
}

const MAIL_GAUGES = [
  ["waitingCount", "mails_waiting", "Mails in the queue of all nodes."],
  ["pauseSeconds", "mail_pause_seconds", "How long the queue of mails has been paused; else 0."],
  ["rejectedCount", "mails_rejected", "Mails that the mail server has refused or put off since it last accepted one."],
  ["unansweredCount", "mails_unanswered", "Mails that got no reply since the mail server last accepted one."],
] as const;

/** The function returns null if `read` fails or takes too long. Calls during a read share it, so reads do not pile up. */
function inTime<T>(read: () => Promise<T>, onError: OnError): Read<T> {
  let running: Promise<T | null> | null = null;
  const start = async (): Promise<T | null> => {
    const result = read()
      .catch((error: unknown) => (onError("a metric could not be read", error), null))
      .finally(() => (running = null));
    return Promise.race([result, sleep(TIMEOUT_MS, null, { ref: false })]);
  };
  return () => (running ??= start());
}
