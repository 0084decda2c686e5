import { join } from "node:path";
import type { Client } from "pg";
import type { Config } from "../../config.js";
import { backupObstacle } from "../../server/database-role/check-role.js";
import { CommandRefused } from "../command.js";
import { findPrograms, serverVersion, startProgram } from "../postgresql-programs.js";
import { type AsyncFindings, error, ok, warning } from "./finding.js";

/** Connects with psql, which reads the connection's parameters in the same way as pg_dump. */
export async function* checkBackup({ databaseUrl }: Config, client: Client): AsyncFindings {
  const obstacle = await backupObstacle(client);
  if (obstacle !== null) return yield error("backup", `It would fail. ${obstacle}`);
  try {
    const psql = join(findPrograms(await serverVersion(client))[0]!, "psql");
    const streams = { url: databaseUrl!, input: "ignore", output: "ignore" } as const;
    const failure = await startProgram(psql, ["--no-psqlrc", "--command=SELECT"], streams).failure;
    yield failure === null
      ? ok(
          "backup",
          "The programs of PostgreSQL can connect, and the role can read everything. Only a restore drill tests a backup.",
        )
      : error("backup", `The programs of PostgreSQL cannot connect with DATABASE_URL. ${failure.replace(/\s+/g, " ")}`);
  } catch (cause) {
    if (!(cause instanceof CommandRefused)) throw cause;
    yield warning("backup", cause.message);
  }
}
