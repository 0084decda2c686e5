import type { EntityManager } from "typeorm";
import { refuseInput } from "../refusals.js";

/** Throws `InvalidInput` unless a time in the input is in the future and at most 30 days ahead, by the database's clock. */
export async function requireFuture(tx: EntityManager, field: string, time: Date | null): Promise<void> {
  if (!time) return;
  if (Number.isNaN(time.getTime())) refuseInput("VALUE_INVALID", field, `${field} is not a valid time.`);
  const [row]: { future: boolean }[] = await tx.query(
    "SELECT $1::timestamptz > clock_timestamp() AND $1::timestamptz < clock_timestamp() + interval '30 days' AS future",
    [time],
  );
  if (!row?.future) refuseInput("VALUE_OUT_OF_RANGE", field, `${field} must be in the future, at most 30 days ahead.`);
}
