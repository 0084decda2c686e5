import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { locateBinaries } from "../../../src/embedded-postgres/binaries.js";
import { type GuardedProcess, startGuarded } from "../../../src/embedded-postgres/guard.js";
import { postgresProcessesIn } from "../../../src/embedded-postgres/process-identity.js";
import { chooseRunAs } from "../../../src/embedded-postgres/run-as.js";
import { NOBODY, query } from "../../support/embedded-servers.js";
import { eventually } from "../../support/eventually.js";
import { freePort } from "../../support/server-process.js";
import type { SmallDisks } from "./small-disks.js";

/** A PostgreSQL of one test file, with fsync on. If it ends, it is started again, as systemd or Docker would do. */
export interface PrivatePostgres {
  readonly url: string;
  /** Returns what PostgreSQL has logged so far. */
  output(): string;
  /** Stops all its processes with SIGSTOP. */
  freeze(): Promise<void>;
  resume(): void;
  close(): Promise<void>;
}

const RESTART_PAUSE_MS = 200;
/** Small WAL files that are not kept for reuse, so that a full disk has an effect soon. */
const SETTINGS = ["fsync=on", "wal_recycle=off", "min_wal_size=2MB", "shared_buffers=32MB", "unix_socket_directories="];

/** With `disks`, the data is on the disk "data" and the WAL on the disk "wal". */
export async function startPrivatePostgres(disks?: SmallDisks): Promise<PrivatePostgres> {
  const directory = mkdtempSync(join(tmpdir(), "rotunda-faults-postgres-"));
  const [data, wal] = ["data", "wal"].map((name) => join(disks?.inside(name) ?? directory, name)) as [string, string];
  const runAs = await chooseRunAs(await locateBinaries(), directory);
  const asNobody = ["unshare", "--user", `--map-user=${NOBODY}`, `--map-group=${NOBODY}`];
  let output = "";
  const run = (program: string, ...args: string[]): GuardedProcess =>
    startGuarded({
      command: [
        ...(disks ? [...disks.enter, ...asNobody] : runAs.prefix),
        join(runAs.binaries.directory, "bin", program),
        ...args,
      ],
      lockFile: join(directory, "guard.lock"),
      uid: disks ? undefined : runAs.uid,
      log: (line) => (output += `${line}\n`),
    });
  const options = [
    "--username=rotunda",
    "--auth=trust",
    "--encoding=UTF8",
    "--locale=C",
    "--wal-segsize=1",
    "--no-sync",
  ];
  if ((await run("initdb", `--pgdata=${data}`, `--waldir=${wal}`, ...options).exited).code !== 0)
    throw new Error(output);
  const port = await freePort();
  const settings = [...SETTINGS, "listen_addresses=127.0.0.1", `port=${port}`].flatMap((one) => ["-c", one]);
  const stop = supervise(() => run("postgres", "-D", data, ...settings));
  const url = `postgres://rotunda@127.0.0.1:${port}/postgres`;
  await eventually(() => query(url, "SELECT").then(Boolean, () => false), 60_000, "the start of PostgreSQL");
  const frozen = new Set<number>();
  const resume = (): void => {
    for (const pid of frozen) signal(pid, "SIGCONT");
    frozen.clear();
  };
  return {
    url,
    output: () => output,
    freeze: () => freeze(data, frozen),
    resume,
    close: async () => {
      resume();
      await stop();
      rmSync(directory, { recursive: true, force: true });
    },
  };
}

/** Starts a program again whenever it ends. Returns a function that ends it for good. */
function supervise(start: () => GuardedProcess): () => Promise<void> {
  let current = start();
  let isStopping = false;
  const restarting = (async () => {
    for (;;) {
      await current.exited;
      await sleep(RESTART_PAUSE_MS);
      if (isStopping) return;
      current = start();
    }
  })();
  return () => {
    isStopping = true;
    current.end();
    return restarting;
  };
}

/** Stops the main process first, so that it starts no others. */
async function freeze(data: string, frozen: Set<number>): Promise<void> {
  const main = Number(readFileSync(join(data, "postmaster.pid"), "utf8").split("\n")[0]);
  frozen.add(main);
  signal(main, "SIGSTOP");
  for (const pid of (await postgresProcessesIn(data))!) frozen.add(pid);
  for (const pid of frozen) signal(pid, "SIGSTOP");
}

function signal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error; // a connection may have ended meanwhile
  }
}
