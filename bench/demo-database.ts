import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadDemo } from "../src/extensions/rehearsal/demo/demo-data.js";
import { ConferenceLoader } from "../src/domain/conference-import/conference-loader.service.js";
import { packageRoot } from "../src/platform/package-root.js";
import { HOOKS } from "../src/server/hooks.js";
import { makeDatabase } from "./database.js";
import { onInterrupt } from "./interrupt.js";
import { type DataLocation, openBenchInfrastructure } from "./rotunda-app.js";

/**
 * Creates a database with the demo conferences, runs `work`, and deletes the database. Uses the embedded PostgreSQL if
 * no other server is available.
 */
export async function withDemoDatabase<T>(work: (location: DataLocation) => Promise<T>): Promise<T> {
  const dataDir = mkdtempSync(join(tmpdir(), "rotunda-bench-"));
  const database = await makeDatabase();
  const cleanUp = async (): Promise<void> => {
    await database?.drop();
    rmSync(dataDir, { recursive: true, force: true });
  };
  const cancelCleanUp = onInterrupt(cleanUp);
  try {
    return await withDemo({ databaseUrl: database?.url ?? null, dataDir }, work);
  } finally {
    cancelCleanUp();
    await cleanUp();
  }
}

async function withDemo<T>(location: DataLocation, work: (location: DataLocation) => Promise<T>): Promise<T> {
  const infrastructure = await openBenchInfrastructure(location);
  try {
    const { transactions, codes } = infrastructure;
    await loadDemo(new ConferenceLoader(transactions, codes, HOOKS), packageRoot());
    return await work({ ...location, databaseUrl: infrastructure.databaseUrl });
  } finally {
    await infrastructure.close();
  }
}
