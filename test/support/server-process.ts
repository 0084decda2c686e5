import { type ChildProcess, spawn } from "node:child_process";
import { createServer } from "node:net";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { packageRoot } from "../../src/platform/package-root.js";
import { isQuick, programFile } from "./quick.mjs";

const MAIN = "dist/src/main.js";

/** A server in its own process, started from dist/ like by `npm start`. */
export interface ServerProcess {
  readonly pid: number;
  readonly url: string;
  /** Returns everything that the server has printed so far, on both streams. */
  output(): string;
  /** Resolves with the exit code; null after a signal. */
  readonly exited: Promise<number | null>;
  signal(name: NodeJS.Signals): void;
}

export async function freePort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  return port;
}

/** Starts a server without waiting for it. Variables of the surrounding run that would affect it are removed. */
export function spawnServer(environment: Record<string, string>, root = packageRoot()): ServerProcess {
  const inherited = Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !["NODE_ENV", "DATABASE_URL", "NODE_OPTIONS", "DEMO", "HOST", "PORT"].includes(name),
    ),
  );
  // Code that NODE_OPTIONS loads into the server looks at its modules, which a bundle hides.
  const program = root === packageRoot() && !environment["NODE_OPTIONS"] ? programFile(MAIN) : join(root, MAIN);
  const child: ChildProcess = spawn(process.execPath, [...(isQuick ? [] : ["--enable-source-maps"]), program], {
    env: { DRAIN_SECONDS: "0", COMMENT_RATE: "1000000", ...inherited, ...environment },
  });
  let printed = "";
  for (const stream of [child.stdout!, child.stderr!])
    stream.on("data", (chunk: Buffer) => (printed += chunk.toString()));
  const exited = new Promise<number | null>((resolve) => child.once("exit", (code) => resolve(code)));
  return {
    pid: child.pid!,
    url: `http://127.0.0.1:${environment["PORT"] ?? 4000}/graphql`,
    output: () => printed,
    exited,
    signal: (name) => void child.kill(name),
  };
}

/** Starts a server and waits until it accepts requests. Rejects with its output if it ends before. */
export async function startServer(environment: Record<string, string>, root?: string): Promise<ServerProcess> {
  const server = spawnServer(environment, root);
  let ended = false;
  void server.exited.then(() => (ended = true));
  for (let attempt = 0; attempt < 2_400; attempt += 1) {
    if (ended) throw new Error(`The server ended:\n${server.output()}`);
    if (server.output().includes("Stop with Ctrl-C")) return server;
    await sleep(50);
  }
  server.signal("SIGKILL");
  throw new Error(`The server did not come up:\n${server.output()}`);
}
