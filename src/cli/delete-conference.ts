/** `rotunda admin delete-conference`: a dry run, or with its code the deletion of everything that belongs to a conference. */
import type { EntityManager } from "typeorm";
import { lockTrail } from "../audit-trail/store.js";
import { type Config, readConfig } from "../config.js";
import { type ConferenceRows, conferenceRows } from "../domain/personal-data/conference-rows.js";
import { FOREIGN_KEY_VIOLATION, sqlState } from "../platform/database/errors.js";
import { packageVersion } from "../platform/package-root.js";
import { commandLineFor } from "../server/meeting/hints.js";
import { CommandRefused, say, tableOf, withConnection, withDatabaseUrl, withInfrastructure } from "./command.js";
import { readDatabase } from "./read-database.js";

type Connection = Pick<EntityManager, "query">;

interface Deletable {
  readonly id: string;
  readonly title: string;
  readonly state: string;
  /** Changes with each event, so that nothing is deleted which the dry run has not counted. */
  readonly code: string;
}

export async function deleteConference(options: { conference: string; confirm?: string }): Promise<void> {
  const { conference: name, confirm } = options;
  const config = readConfig(process.env);
  if (confirm === undefined) return readDatabase(config, (tx) => dryRun(config, tx, name));
  const { id } = await readDatabase(config, (tx) => requireDeletable(tx, name, confirm));
  const { Sequencer } = await import("../audit-trail/sequencer.js");
  const { trailTerms } = await import("../server/trail-terms.js");
  await withInfrastructure(config, ({ database, keys }) =>
    new Sequencer(database, trailTerms(keys, packageVersion())).complete(id),
  );
  // A connection of its own has no time limits. If anything fails, its end rolls everything back.
  const head = await withDatabaseUrl(config, (url) =>
    withConnection(url, (client) =>
      deleteRows(
        { query: async (sql, values) => (await client.query(sql, values as never)).rows as never },
        name,
        confirm,
      ),
    ),
  );
  say(`${name} is deleted. Only its symbol, the time and this last signed head remain:\n${head}`);
  say("Backups still contain the conference.");
}

async function dryRun(config: Config, tx: Connection, name: string): Promise<void> {
  const { id, title, state, code } = await requireDeletable(tx, name);
  const counts: string[][] = [];
  for (const { table, condition } of await conferenceRows(tx)) {
    const [{ count }]: [{ count: string }] = await tx.query(`SELECT count(*) FROM ${table} WHERE ${condition}`, [id]);
    if (count !== "0") counts.push([table, count]);
  }
  say(
    `${name}, ${title}, is ${state}. Deleting it removes these rows for good:\n\n${tableOf(["TABLE", "ROWS"], counts)}`,
  );
  say("Later editions lose their links to its conclusions, and the follow-up of these conclusions.");
  const command = commandLineFor(config, "admin", `delete-conference --conference ${name} --confirm ${code}`);
  say(`Nothing was deleted. To delete the conference, run:\n${command}`);
}

/** Returns the last signed head. */
async function deleteRows(tx: Connection, name: string, confirm: string): Promise<string> {
  await tx.query("BEGIN");
  await tx.query("SET LOCAL statement_timeout = 0; SET LOCAL jit = off");
  const { id } = await requireDeletable(tx, name);
  await lockTrail(tx, id);
  await tx.query("SELECT FROM live_topic WHERE scope_id = $1 ORDER BY topic_id FOR UPDATE", [id]); // no more events
  await requireDeletable(tx, name, confirm);
  // The triggers accept deletions only in the transaction that has inserted this row.
  const [{ last_head: head }]: [{ last_head: string }] = await tx.query(
    `INSERT INTO deleted_conference (id, symbol, deleted_at, last_head)
     VALUES ($1, $2, pg_catalog.now(), (SELECT signed FROM trail_head WHERE scope_id = $1 ORDER BY number DESC LIMIT 1)) RETURNING last_head`,
    [id, name],
  );
  await tx.query(deletionOf(await conferenceRows(tx)), [id]).catch((error: unknown) => {
    if (sqlState(error) !== FOREIGN_KEY_VIOLATION && sqlState(error) !== "40P01") throw error;
    throw new CommandRefused(`Nothing was deleted, because ${name} is in use: ${(error as Error).message}`);
  });
  await tx.query("COMMIT");
  return head;
}

/** In one statement, all conditions see the rows before the deletion, and the foreign keys are checked at its end. */
function deletionOf(rows: readonly ConferenceRows[]): string {
  const parts = rows.map(({ table, condition }, index) => `d${index} AS (DELETE FROM ${table} WHERE ${condition})`);
  return `WITH ${parts.join(", ")} SELECT`;
}

async function requireDeletable(tx: Connection, name: string, confirm?: string): Promise<Deletable> {
  const [found]: (Deletable & { isOwner: boolean; isVoting: boolean; isLastDemo: boolean })[] = await tx.query(
    `SELECT c.id, c.title, c.state, left(md5(c.id::text || (SELECT sum(last_seq) FROM live_topic WHERE scope_id = c.id)), 8) AS code,
       pg_has_role((SELECT relowner FROM pg_class WHERE oid = 'deleted_conference'::regclass), 'USAGE') AS "isOwner",
       EXISTS (SELECT FROM ballot b JOIN round_table t ON t.id = b.round_table_id
               WHERE t.conference_id = c.id AND b.state IN ('OPEN', 'LOCKING')) AS "isVoting",
       c.is_demo AND NOT EXISTS (SELECT FROM conference WHERE is_demo AND id <> c.id) AS "isLastDemo"
     FROM conference c JOIN series s ON s.id = c.series_id WHERE s.code || '/' || c.number = $1`,
    [name],
  );
  if (!found) throw new CommandRefused(`There is no conference ${name}.`);
  if (!found.isOwner)
    throw new CommandRefused("Only the owner of the tables can delete a conference. Use the owner's DATABASE_URL.");
  if (found.isVoting) throw new CommandRefused(`A ballot of ${name} is open. Close or cancel it first.`);
  // The server knows by a demo conference that the database has public access codes, such as the administrator's.
  if (found.isLastDemo)
    throw new CommandRefused(`${name} is the last demo conference. To leave the demo, start with a new database.`);
  if (confirm !== undefined && confirm !== found.code)
    throw new CommandRefused(
      `Nothing was deleted: the code is wrong, or ${name} has changed since the dry run. Run the command without --confirm.`,
    );
  return found;
}
