import { randomUUID } from "node:crypto";
import { Redis } from "ioredis";
import type { Config } from "../../config.js";
import { PREFIX } from "../../event-log/redis-stream-transport.js";
import { tlsOptionsFor } from "../../event-log/redis-tls.js";
import { loggableError } from "../../platform/monitoring/loggable-error.js";
import { type AsyncFindings, error, type Finding, ok, warning } from "./finding.js";

const SUBJECT = "REDIS_URL";
const TIMEOUT_MS = 5_000;

export async function* checkRedis({ redisUrl, transport }: Config): AsyncFindings {
  if (redisUrl === null) return;
  if (transport !== "redis") return yield warning(SUBJECT, `It is not used, because TRANSPORT is ${transport}.`);
  const timeouts = { connectTimeout: TIMEOUT_MS, commandTimeout: TIMEOUT_MS };
  const redis = new Redis(redisUrl, {
    ...timeouts,
    ...tlsOptionsFor(redisUrl),
    protocol: 2, // as the transport
    lazyConnect: true,
    retryStrategy: () => null,
  });
  let firstError: Error | undefined; // `connect` itself says only that the connection is closed
  redis.on("error", (cause: Error) => (firstError ??= cause));
  try {
    await redis.connect();
    const info = await redis.info("server");
    const version = /redis_version:(\S+)/.exec(info)?.[1] ?? "";
    const isUsable =
      version.localeCompare("6.2", "en", { numeric: true }) >= 0 && !/_mode:(cluster|sentinel)/.test(info);
    yield isUsable
      ? await tryStream(redis, version)
      : error(SUBJECT, `Redis ${version} responds, but Rotunda needs a single server of version 6.2 or newer.`);
  } catch (cause) {
    const reason = loggableError(firstError?.message ? firstError : cause).message;
    yield error(SUBJECT, `Redis cannot be used (${reason}). Check the address and the password.`);
  } finally {
    redis.disconnect();
  }
}

/** Sends each command that a node sends, with a key that no node reads. */
async function tryStream(redis: Redis, version: string): Promise<Finding> {
  const key = `${PREFIX}:doctor:${randomUUID()}`;
  try {
    await redis.xadd(key, "MAXLEN", "~", 1, "*", "w", "");
    await redis.expire(key, 60);
    await redis.xread("COUNT", 1, "BLOCK", 1_000, "STREAMS", key, "0-0");
    await redis.del(key);
    return ok(SUBJECT, `Redis ${version} responds, and a stream can be written and read.`);
  } catch (cause) {
    await redis.del(key).catch(() => undefined);
    return error(
      SUBJECT,
      `Redis ${version} responds, but refuses a stream (${loggableError(cause).message}). Name the primary, and allow XADD, XREAD, EXPIRE and DEL for the keys rotunda:*.`,
    );
  }
}
