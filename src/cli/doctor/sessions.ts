/** The checks that need a connection like those of the server. */
import pg from "pg";
import { type ScopeBehind, SCOPES_BEHIND } from "../../audit-trail/store.js";
import { IS_NODE } from "../../platform/database/other-releases.js";
import { poolOptions, TIMEOUTS } from "../../platform/database/pool-options.js";
import { commandLine } from "../../platform/package-root.js";
import { type AsyncFindings, error, ok, warning } from "./finding.js";

const SUBJECT = "DATABASE_URL";
/** A server adds an event to the audit trail within about a second. */
const STUCK_SECONDS = 10;

export async function* checkSessions(url: string, { withTrails }: { withTrails: boolean }): AsyncFindings {
  const pool = new pg.Pool({ connectionString: url, ...poolOptions(2) }).on("error", () => undefined);
  const clients: pg.PoolClient[] = [];
  try {
    while (clients.length < 2) clients.push(await pool.connect());
    const [one, other] = clients as [pg.PoolClient, pg.PoolClient];
    const [first, second, again] = [await processOf(one), await processOf(other), await processOf(one)];
    if (first === second || first !== again)
      return yield error(
        SUBJECT,
        "Connections share their sessions. Connect directly, or use a pooler in session mode.",
      );
    yield* checkTimeouts(one);
    if (withTrails) yield* checkTrails(one, [first, second]);
  } finally {
    for (const client of clients) client.release();
    await pool.end();
  }
}

async function processOf(client: pg.ClientBase): Promise<number> {
  return (await client.query<{ pid: number }>("SELECT pg_backend_pid() AS pid")).rows[0]!.pid;
}

async function* checkTimeouts(client: pg.ClientBase): AsyncFindings {
  const { rows } = await client.query<{ name: keyof typeof TIMEOUTS; setting: string }>(
    "SELECT name, setting FROM pg_settings WHERE name = ANY($1)",
    [Object.keys(TIMEOUTS)],
  );
  const wrong = rows.filter(({ name, setting }) => Number(setting) !== TIMEOUTS[name]).map(({ name }) => name);
  yield wrong.length === 0
    ? ok(SUBJECT, "The server's connections have their timeouts.")
    : error(SUBJECT, `Connections lose ${wrong.join(", ")}. Connect directly, or use a pooler in session mode.`);
}

/** `own`: the process ids of this command's connections, which have the same name as those of servers. */
async function* checkTrails(client: pg.ClientBase, own: readonly number[]): AsyncFindings {
  if (!(await client.query("SELECT WHERE to_regclass('trail_entry') IS NOT NULL")).rowCount) return;
  const stuck = (await client.query<ScopeBehind>(SCOPES_BEHIND)).rows.filter(({ seconds }) => seconds > STUCK_SECONDS);
  if (stuck.length === 0) return yield ok("audit trail", "No change has been waiting to enter it.");
  const { rowCount: isServed } = await client.query(
    `SELECT FROM pg_stat_activity WHERE ${IS_NODE} AND pid <> ALL($1)`,
    [own],
  );
  for (const { scopeId, seconds } of stuck) {
    const waiting = `Changes of conference ${scopeId} have been waiting for ${Math.round(seconds)} s to enter it`;
    yield isServed
      ? error(
          "audit trail",
          `${waiting}, although a server runs. Its log says why. If the audit trail was rewritten, run \`${commandLine("audit", `verify ${scopeId} --since NUMBER:HASH`)}\` with a head that you kept before you restart a server.`,
        )
      : warning("audit trail", `${waiting}. The next server that starts adds them.`);
  }
}
