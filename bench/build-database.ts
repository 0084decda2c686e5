import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Build } from "./builds.js";
import { makeDatabase } from "./database.js";
import { onInterrupt } from "./interrupt.js";
import type { LoadOptions } from "./load-data.js";
import { Child } from "./processes.js";
import { type DataLocation, openBenchInfrastructure } from "./rotunda-app.js";

/** Runs `work` with a database that a build has migrated and filled with these conference files, or else the demo data. */
export async function withDatabaseOf<T>(
  { root }: Build,
  conferences: readonly object[],
  work: (location: DataLocation) => Promise<T>,
): Promise<T> {
  const dataDir = mkdtempSync(join(tmpdir(), "rotunda-bench-"));
  const external = await makeDatabase();
  const embedded = external ? null : await openBenchInfrastructure({ databaseUrl: null, dataDir });
  const database = external ?? (await makeDatabase(embedded!.databaseUrl))!;
  const cleanUp = async (): Promise<void> => {
    await database.drop();
    await embedded?.close();
    rmSync(dataDir, { recursive: true, force: true });
  };
  const cancelCleanUp = onInterrupt(cleanUp);
  try {
    const location = { databaseUrl: database.url, dataDir: join(dataDir, "server") };
    const files = conferences.map((_, index) => join(dataDir, `conference-${index}.json`));
    files.forEach((file, index) => writeFileSync(file, JSON.stringify(conferences[index])));
    await (await Child.start("load-data.js", { root, location, files } satisfies LoadOptions)).stop();
    return await work(location);
  } finally {
    cancelCleanUp();
    await cleanUp();
  }
}
