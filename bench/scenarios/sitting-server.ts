import { setTimeout as sleep } from "node:timers/promises";
import { withDatabaseOf } from "../build-database.js";
import { type Build, CURRENT } from "../builds.js";
import type { Usage } from "../messages.js";
import { PostgresCpu } from "../postgres-cpu.js";
import { type Child, withChild } from "../processes.js";
import type { DataLocation } from "../rotunda-app.js";
import { roundTo } from "../statistics.js";

export interface Environment {
  readonly server: Child;
  readonly postgres: PostgresCpu;
  readonly location: DataLocation;
}

/** In milliseconds. */
export interface Cpu {
  readonly server: number;
  readonly postgres: number;
}

/** Runs `work` with the complete server on new demo data. `variables` add to its configuration. */
export function withSittingServer<T>(
  work: (environment: Environment) => Promise<T>,
  variables: Record<string, string> = {},
  build: Build = CURRENT,
): Promise<T> {
  return withDatabaseOf(build, [], (location) =>
    withChild(
      "servers/requests/rotunda.js",
      { ...location, metrics: true, variables },
      async (server) => {
        const postgres = await PostgresCpu.connect(location.databaseUrl!);
        return work({ server, postgres, location }).finally(() => postgres.close());
      },
      build.root,
    ),
  );
}

/** Measures a server and its connections to PostgreSQL, with the background work that follows, such as the audit trail. */
export async function cpuOf(
  server: Child,
  postgres: PostgresCpu,
  application: string,
  work: () => Promise<void>,
): Promise<Cpu> {
  const usage = async (): Promise<number> => {
    const { user, system } = await server.send<Usage>({ do: "usage", gc: false });
    return user + system;
  };
  await sleep(500);
  const before = await usage();
  const microseconds = await postgres.during(application, () => work().then(() => sleep(500)));
  return { server: roundTo(((await usage()) - before) / 1_000, 0), postgres: roundTo(microseconds / 1_000, 0) };
}
