import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePort, type ServerProcess, startServer } from "./server-process.js";
import { databaseOnServer } from "./services.js";

/** Several server processes on one PostgreSQL server. */
export interface Cluster {
  readonly nodes: ServerProcess[];
  readonly databaseUrl: string;
  readonly keyDir: string;
  /** Starts the node with this index again, on the same port. */
  restart(index: number): Promise<void>;
  close(): Promise<void>;
}

/**
 * Starts a cluster. Returns null and logs a warning if there is no PostgreSQL server. `before` prepares the empty
 * database.
 */
export async function startCluster(
  size: number,
  environment: Record<string, string>,
  before: (databaseUrl: string) => Promise<void> = async () => undefined,
): Promise<Cluster | null> {
  const database = await databaseOnServer();
  if (!database) return null;
  const directory = mkdtempSync(join(tmpdir(), "rotunda-nodes-"));
  const ports = await Promise.all(Array.from({ length: size }, freePort));
  const start = (index: number): Promise<ServerProcess> =>
    startServer({
      DATABASE_URL: database.url,
      DATA_DIR: directory,
      DATABASE_POOL: "8",
      DEMO: "on",
      PORT: String(ports[index]),
      ...environment,
    });
  const nodes: ServerProcess[] = [];
  const close = async (): Promise<void> => {
    for (const node of nodes) {
      node.signal("SIGCONT");
      node.signal("SIGKILL");
      await node.exited;
    }
    await database.drop();
    rmSync(directory, { recursive: true, force: true });
  };
  try {
    await before(database.url);
    // The first node creates tables, keys and demo data, which the others use.
    for (let index = 0; index < size; index += 1) nodes.push(await start(index));
  } catch (error) {
    await close();
    throw error;
  }
  return {
    nodes,
    databaseUrl: database.url,
    keyDir: environment["KEY_DIR"] ?? join(directory, "keys"),
    restart: async (index) => {
      nodes[index] = await start(index);
    },
    close,
  };
}
