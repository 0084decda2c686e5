import { Ctx, Query, Resolver } from "type-graphql";
import type { Reader } from "../../../platform/database/database.js";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, signedIn } from "../../../platform/graphql/policy.js";

@Resolver()
export class ClockResolver {
  @guard(signedIn)
  @Query(() => Date, {
    description:
      "The current time of the database, which decides when ballots close. To show a countdown to closesAt, query it a few times, use the fastest response, and add half of its round-trip time.",
  })
  serverTime(@Ctx() context: Context): Promise<Date> {
    return databaseTime(context.reader);
  }
}

/** Returns the current database time, even within an older snapshot. Not batched, so that each value is fresh. */
async function databaseTime(reader: Reader): Promise<Date> {
  const [row] = await reader.read((tx) =>
    queryPrepared<{ now: Date }>(tx, "database_time", "SELECT clock_timestamp() AS now", []),
  );
  return row!.now;
}
