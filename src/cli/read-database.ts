import type { EntityManager } from "typeorm";
import type { Config } from "../config.js";
import { sqlState } from "../platform/database/errors.js";
import { hiddenTables } from "../server/database-role/check-role.js";
import { currentRole } from "../server/database-role/rights.js";
import { commandLineFor } from "../server/meeting/hints.js";
import { CommandRefused, describeDatabase, withConnection, withDatabaseUrl } from "./command.js";
import { migrationState } from "../platform/database/migration-state.js";
import { NewerTables } from "../platform/database/other-releases.js";

const MISSING_TABLE_OR_COLUMN = /^(42P01|42703)$/;

/**
 * Runs `work` with one connection, for commands that only read. It creates no database, tables or keys, so a `restore` is
 * still possible afterwards. It also works on a standby.
 */
export function readDatabase<T>(config: Config, work: (tx: Pick<EntityManager, "query">) => Promise<T>): Promise<T> {
  return withDatabaseUrl(config, (url) =>
    withConnection(url, async (client) => {
      const { isNew, isNewer, pending } = await migrationState(client);
      if (isNewer) throw new NewerTables();
      if (isNew)
        throw new CommandRefused(
          hiddenTables(await currentRole(client)) ??
            `There are no tables of Rotunda in ${describeDatabase(config)}. Check DATABASE_URL, restore a backup, or start the server.`,
        );
      try {
        return await work({ query: async (sql, values) => (await client.query(sql, values as never)).rows as never });
      } catch (error) {
        if (pending.length === 0 || !MISSING_TABLE_OR_COLUMN.test(sqlState(error) ?? "")) throw error;
        throw new CommandRefused(
          `The tables are those of an earlier version, and this command changes nothing. Make a backup, then start the server or run \`${commandLineFor(config, "admin", "migrate")}\`.`,
        );
      }
    }),
  );
}
