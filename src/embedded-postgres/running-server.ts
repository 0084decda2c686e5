import { readFile, realpath } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { layoutOf, SUPERUSER, type Layout } from "./cluster.js";
import { EmbeddedUnavailable } from "./errors.js";
import { isReady, runningPostgres } from "./postmaster-file.js";

const DATABASE = "rotunda";

/** How long to wait for a server that is starting or stopping. */
const TIMEOUT_MS = 5_000;
const POLL_MS = 50;

/**
 * Returns the connection URL of the embedded server that another process runs on this directory; null if there is none.
 * Changes nothing. Throws `EmbeddedUnavailable` if this user cannot read the password of the server.
 */
export async function runningServerUrl(dataDir: string): Promise<string | null> {
  const found = await realpath(dataDir).catch(() => undefined);
  if (found === undefined) return null;
  const layout = layoutOf(found);
  const deadline = performance.now() + TIMEOUT_MS;
  while ((await runningPostgres(layout.cluster)) !== undefined) {
    const port = await portOf(layout);
    if (port !== undefined && (await isReady(layout.cluster, port)) && (await listens(port))) {
      return `postgresql://${SUPERUSER}:${await passwordOf(layout)}@127.0.0.1:${port}/${DATABASE}`;
    }
    if (performance.now() > deadline) return null;
    await sleep(POLL_MS);
  }
  return null;
}

/** Returns the port in line 4 of PostgreSQL's lock file `postmaster.pid`. */
async function portOf(layout: Layout): Promise<number | undefined> {
  const text = await readFile(join(layout.cluster, "postmaster.pid"), "utf8").catch(() => "");
  const port = Number(text.split("\n")[3]);
  return Number.isInteger(port) && port > 0 ? port : undefined;
}

/** Unlike `readPassword` in cluster.ts, this does not change the mode of the file. */
async function passwordOf(layout: Layout): Promise<string> {
  try {
    return (await readFile(layout.passwordFile, "utf8")).trim();
  } catch (error) {
    throw new EmbeddedUnavailable(
      `a server uses ${layout.dataDir}, but ${layout.passwordFile} cannot be read. Run this command as the user of the server.`,
      { cause: error },
    );
  }
}

/** Checks that a server listens on the port. After a crash, the lock file can still exist without its server. */
async function listens(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: "127.0.0.1", port, timeout: 1_000 });
    const finish = (open: boolean) => () => resolve(socket.destroy() && open);
    socket.once("connect", finish(true)).once("error", finish(false)).once("timeout", finish(false));
  });
}
