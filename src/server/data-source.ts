import "reflect-metadata";
import type { DataSourceOptions } from "typeorm";
import { MIGRATIONS } from "../../migrations/index.js";
import { ENTITIES } from "./modules.js";
import { SnakeNamingStrategy } from "../platform/database/naming-strategy.js";
import { type ConnectionCheck, poolOptions } from "../platform/database/pool-options.js";

export interface DataSourceTuning {
  readonly pool?: number;
  readonly checkConnection?: ConnectionCheck;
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
    ...(tuning.onPoolError ? { poolErrorHandler: tuning.onPoolError } : {}),
    extra: poolOptions(tuning.pool ?? 20, tuning.checkConnection),
  };
}
