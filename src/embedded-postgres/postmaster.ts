import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Layout } from "./cluster.js";
import { failureOf } from "./errors.js";
import { type GuardedExit, type GuardedProcess, LOCKED_ELSEWHERE, startGuarded } from "./guard.js";
import { isReady, staleLockFile } from "./postmaster-file.js";
import type { RunAs } from "./run-as.js";

/** A start usually takes less than a second, but recovery after a crash can take much longer. */
const READY_TIMEOUT_MS = 120_000;
const POLL_MS = 10;

export interface PostmasterOptions {
  readonly durable: boolean;
  readonly maxConnections: number;
  readonly log: ((line: string) => void) | undefined;
}

/** A server that accepts connections on its port. */
export interface Postmaster {
  readonly port: number;
  readonly process: GuardedProcess;
}

/**
 * Tries once to start PostgreSQL. Returns "locked" if another server still uses the directory, and "port" if another
 * program uses the port.
 */
export async function startPostmaster(
  layout: Layout,
  runAs: RunAs,
  options: PostmasterOptions,
): Promise<Postmaster | "locked" | "port"> {
  const port = await freePort();
  const process = startGuarded({
    command: [
      ...runAs.prefix,
      join(runAs.binaries.directory, "bin", "postgres"),
      ...["-D", layout.cluster, ...settings(port, options).flatMap((setting) => ["-c", setting])],
    ],
    lockFile: layout.guardLock,
    leftover: await staleLockFile(layout.cluster),
    uid: runAs.uid,
    log: options.log,
  });
  const ended = await untilReady(layout, port, process);
  return ended === undefined ? { port, process } : reasonOf(ended, layout.dataDir);
}

function settings(port: number, options: PostmasterOptions): string[] {
  return [
    "listen_addresses=127.0.0.1",
    `port=${port}`,
    "unix_socket_directories=",
    `max_connections=${options.maxConnections}`,
    "timezone=UTC",
    "log_timezone=UTC",
    "log_checkpoints=off",
    "log_min_messages=log", // without ERROR, because the details of errors can contain texts and votes
    "log_min_error_statement=panic",
    ...(options.durable ? [] : ["fsync=off", "synchronous_commit=off", "full_page_writes=off"]),
  ];
}

/** Resolves with undefined when the server accepts connections, or with the exit if the process ended before. */
async function untilReady(layout: Layout, port: number, process: GuardedProcess): Promise<GuardedExit | undefined> {
  const deadline = performance.now() + READY_TIMEOUT_MS;
  let ended: GuardedExit | undefined;
  const watched = process.exited.then((exit) => {
    ended = exit;
  });
  while (ended === undefined && performance.now() < deadline) {
    if (await isReady(layout.cluster, port)) return undefined;
    await Promise.race([watched, sleep(POLL_MS)]);
  }
  if (ended === undefined) process.end();
  await watched;
  return ended;
}

function reasonOf(ended: GuardedExit, dataDir: string): "locked" | "port" {
  if (ended.code === LOCKED_ELSEWHERE) return "locked";
  if (/lock file ".*" already exists|pre-existing shared memory block/.test(ended.lastLines)) return "locked";
  if (/could not create any TCP\/IP sockets/.test(ended.lastLines)) return "port";
  throw failureOf("postgres", ended.code, ended.lastLines, dataDir);
}

/** Returns a free port. If another program takes it before PostgreSQL does, the start is repeated with another port. */
async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve, reject) => {
    server.once("error", reject);
    server.listen(0, "127.0.0.1", resolve);
  });
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}
