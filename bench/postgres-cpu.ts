import { readFileSync } from "node:fs";
import pg from "pg";

/** CPU microseconds of each PostgreSQL backend that is connected to a database, by process id. */
export type CpuByBackend = ReadonlyMap<number, number>;

/** Reads the CPU time of PostgreSQL for one database. This works only on Linux, if PostgreSQL runs on this machine. */
export class PostgresCpu {
  private constructor(private readonly client: pg.Client) {}

  static async connect(url: string): Promise<PostgresCpu> {
    const client = new pg.Client({ connectionString: url });
    await client.connect();
    return new PostgresCpu(client);
  }

  /** Returns null if the CPU time cannot be read. `application`: only backends whose application name begins with it. */
  async read(application = ""): Promise<CpuByBackend | null> {
    const { rows } = await this.client.query<{ pid: number }>(
      "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid() AND starts_with(application_name, $1)",
      [application],
    );
    try {
      return new Map(rows.map(({ pid }) => [pid, nanoseconds(pid) / 1_000]));
    } catch {
      return null;
    }
  }

  /** Returns the microseconds during `work`; NaN if they cannot be read. Reads every second, because idle backends end. */
  async during(application: string, work: () => Promise<unknown>): Promise<number> {
    const before = await this.read(application);
    const newest = new Map<number, number>();
    const update = async (): Promise<void> => {
      for (const [pid, cpu] of (await this.read(application)) ?? []) newest.set(pid, cpu);
    };
    const timer = setInterval(() => void update(), 1_000);
    await work().finally(() => clearInterval(timer));
    await update();
    return postgresCpuBetween(before, newest) ?? Number.NaN;
  }

  close(): Promise<void> {
    return this.client.end();
  }
}

/** Returns the microseconds between two readings. Ignores backends that ended meanwhile, because they were idle. */
export function postgresCpuBetween(before: CpuByBackend | null, after: CpuByBackend | null): number | null {
  if (!before || !after) return null;
  return [...after].reduce((sum, [pid, cpu]) => sum + cpu - (before.get(pid) ?? 0), 0);
}

/** Returns the CPU time of the main thread of a process. Throws on other systems than Linux. */
export function nanoseconds(pid: number): number {
  return Number(readFileSync(`/proc/${pid}/schedstat`, "utf8").split(" ", 1)[0]);
}
