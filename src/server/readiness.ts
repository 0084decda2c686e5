import { setTimeout as sleep } from "node:timers/promises";
import type { Database } from "../platform/database/database.js";
import type { Readiness } from "../platform/http/request-handler.js";

/** A frozen database reports no error. Load balancers and Prometheus get an answer after this time at the latest. */
export const TIMEOUT_MS = 2_000;
/** How long a full disk is reported after the last write that failed because of it. */
const DISK_FULL_MS = 3_000;

/** Returns a function that checks the database for /readyz. Calls during a check share its result. */
export function readinessCheck(database: Database): () => Promise<Readiness> {
  let running: Promise<Readiness> | null = null;
  const check = async (): Promise<Readiness> => {
    try {
      // Every change writes an event. The table or the right is missing if the database was replaced under a running node.
      if (!(await database.isWritable("live_event"))) return "unavailable";
      return performance.now() - database.diskFullAt < DISK_FULL_MS ? "disk full" : "ok";
    } catch {
      return "unavailable";
    } finally {
      running = null;
    }
  };
  return () => Promise.race([(running ??= check()), sleep(TIMEOUT_MS, "unavailable" as const, { ref: false })]);
}
