import "reflect-metadata";
import type { DataSourceOptions } from "typeorm";
import { MIGRATIONS } from "../../migrations/index.js";
import { ENTITIES } from "../domain/modules.js";
import { SnakeNamingStrategy } from "../platform/database/naming-strategy.js";
import { SteadyClient } from "../platform/database/steady-client.js";

/** After these times, in milliseconds, PostgreSQL cancels statements, waits for locks and idle transactions. */
const TIMEOUTS = "-c statement_timeout=3000 -c lock_timeout=2000 -c idle_in_transaction_session_timeout=10000";

export interface DataSourceTuning {
  readonly pool?: number;
  readonly onPoolError?: (error: unknown) => void;
}

/** Returns the database options for the server, the scripts, the tests and the TypeORM command line. */
export function dataSourceOptions(url: string, tuning: DataSourceTuning = {}): DataSourceOptions {
  return {
    type: "postgres",
    url,
    entities: ENTITIES,
    migrations: MIGRATIONS,
    migrationsTableName: "migration",
    namingStrategy: new SnakeNamingStrategy(),
    synchronize: false,
    uuidExtension: "pgcrypto",
    installExtensions: false,
    applicationName: "rotunda",
    connectTimeoutMS: 2_000,
    ...(tuning.onPoolError ? { poolErrorHandler: tuning.onPoolError } : {}),
    extra: { max: tuning.pool ?? 20, options: TIMEOUTS, query_timeout: 5_000, keepAlive: true, Client: SteadyClient },
  };
}
