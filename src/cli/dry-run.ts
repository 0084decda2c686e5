import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Config } from "../config.js";
import { IS_WINDOWS } from "../platform/shell.js";
import type { Infrastructure } from "../server/infrastructure.js";
import { CommandRefused, hasEmbeddedDatabase, withConnection, withDatabaseUrl, withInfrastructure } from "./command.js";
import { migrationState } from "../platform/database/migration-state.js";

/**
 * Runs `work` like `withInfrastructure`, but never creates keys or changes tables for it. If the keys or the current tables
 * do not exist yet, `work` gets an empty database and new keys, which are deleted afterwards, and `isEmpty` is true. That
 * needs the embedded database, so it is refused in production and on Windows.
 */
export async function withInfrastructureForDryRun<T>(
  config: Config,
  work: (infrastructure: Infrastructure, isEmpty: boolean) => Promise<T>,
): Promise<T> {
  if (await isPrepared(config)) return withInfrastructure(config, (infrastructure) => work(infrastructure, false));
  if (config.production || (IS_WINDOWS && config.databaseUrl))
    throw new CommandRefused("The database does not have the current tables yet. Start the server, then try again.");
  const directory = await mkdtemp(join(tmpdir(), "rotunda-dry-run-"));
  const empty = {
    ...config,
    databaseUrl: null,
    dataDir: directory,
    keyDir: join(directory, "keys"),
    ballotKeyDir: join(directory, "ballots"),
  };
  try {
    return await withInfrastructure(empty, (infrastructure) => work(infrastructure, true));
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

async function isPrepared(config: Config): Promise<boolean> {
  // In production a server never creates keys. Without them, a dry run fails with the same message as the real run.
  if (!existsSync(config.keyDir)) return config.production;
  if (!config.databaseUrl && !hasEmbeddedDatabase(config)) return config.production;
  const { pending } = await withDatabaseUrl(config, (url) => withConnection(url, migrationState));
  return pending.length === 0;
}
