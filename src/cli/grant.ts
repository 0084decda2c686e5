/** `rotunda admin grant`: prepares the database for servers with a restricted role. It needs no keys. */
import { type Client, escapeIdentifier } from "pg";
import { readConfig } from "../config.js";
import { migrate } from "../platform/database/migrate.js";
import { dataSourceOptions } from "../server/data-source.js";
import { WRONG_OWNER } from "../server/database-role/advice.js";
import {
  backupObstacle,
  excessRights,
  inWords,
  missingCreate,
  mixedOwners,
} from "../server/database-role/check-role.js";
import { currentRole, lackingRights, PROTECTED_TABLES, TABLE_RIGHTS } from "../server/database-role/rights.js";
import { SEQUENCES, tablesOfRotunda } from "../server/database-role/rights.js";
import { CommandRefused, describeDatabase, say, withConnection } from "./command.js";

// Two grants on one table at the same time would fail. The number is arbitrary.
const GRANT_LOCK = 7_686_833;

export async function grant(role: string): Promise<void> {
  const config = readConfig(process.env);
  const url = config.databaseUrl;
  if (url === null)
    throw new CommandRefused(
      "Set DATABASE_URL to the URL of the database's owner. The embedded database needs no roles.",
    );
  await withConnection(url, async (client) => {
    await requireOwner(client);
    await requireOtherRole(client, role);
    const migrations = await migrate(dataSourceOptions(url));
    say(migrations.length === 0 ? "The tables were up to date already." : "The tables are up to date now.");
    await setRights(client, role);
    say(`The role ${role} can now serve ${describeDatabase(config)}.`);
    const warning = await excessRights(client, role);
    say(warning === null ? "It cannot change the audit trail." : `Warning: ${warning}`);
    const obstacle = await backupObstacle(client, role);
    say(obstacle === null ? "It can make backups." : `Warning: It cannot make backups. ${obstacle}`);
    const { schema } = await placeOfTables(client);
    if (schema !== "public") say(`The tables are in the schema ${schema}, which must be in the role's search_path.`);
  });
}

async function requireOwner(client: Client): Promise<void> {
  const role = await currentRole(client);
  const { name, owner, isOwner, mayCreate } = role;
  const obstacle = owner === null ? missingCreate(role) : isOwner ? await mixedOwners(client, owner) : null;
  if (obstacle !== null) throw new CommandRefused(`${obstacle} Nothing was changed.`);
  if (owner === null ? mayCreate : isOwner) return;
  if (role.isInCharge)
    throw new CommandRefused(
      `The tables belong to ${owner}, and not to ${name}, who owns the database. Use the DATABASE_URL of ${owner}. If ${owner} is the role to restrict, an administrator of PostgreSQL must first give its tables to ${name} with REASSIGN OWNED.`,
    );
  throw new CommandRefused(
    `DATABASE_URL has the role ${name}, but only the owner of ${owner === null ? `the database, ${role.databaseOwner},` : `the tables, ${owner},`} can grant rights. Repeat this command with the owner's DATABASE_URL.${owner === null ? ` ${WRONG_OWNER}` : ""}`,
  );
}

/** Taking rights from an owner would not restrict it, but would break its servers. */
async function requireOtherRole(client: Client, role: string): Promise<void> {
  const { rows } = await client.query<{ isOwner: boolean; tables: string[] }>(
    `SELECT pg_has_role(r.oid, coalesce((SELECT relowner FROM pg_class WHERE oid = to_regclass('migration')),
         (SELECT oid FROM pg_roles WHERE rolname = current_user)), 'USAGE') AS "isOwner",
       ARRAY(SELECT name FROM unnest($2::text[]) AS name JOIN pg_class c ON c.oid = to_regclass(name)
         WHERE c.relowner = r.oid) AS tables
     FROM pg_roles r WHERE rolname::text = $1`,
    [role, await tablesOfRotunda()],
  );
  if (!rows[0])
    throw new CommandRefused(
      `There is no role ${role}. An administrator of PostgreSQL creates it with \`createuser --pwprompt\`. Nothing was changed.`,
    );
  if (rows[0].isOwner)
    throw new CommandRefused(
      `The role ${role} has the rights of the tables' owner, so it cannot be restricted. Name another role. Nothing was changed.`,
    );
  if (rows[0].tables.length > 0)
    throw new CommandRefused(
      `The role ${role} owns ${rows[0].tables.join(", ")}. An administrator of PostgreSQL must give them to the owner of the other tables, with REASSIGN OWNED. Nothing was changed.`,
    );
}

/** One transaction, so that running servers never lack a right. Tables of other programs keep their rights. */
async function setRights(client: Client, role: string): Promise<void> {
  const { database, schema } = await placeOfTables(client);
  const to = escapeIdentifier(role);
  const tables = Map.groupBy(await tablesOfRotunda(), (table) => PROTECTED_TABLES.get(table) ?? TABLE_RIGHTS);
  const statements = [...tables].flatMap(([rights, names]) => {
    const list = names.map(escapeIdentifier).join(", ");
    return [`REVOKE ALL ON ${list} FROM ${to}`, `GRANT ${rights.join(", ")} ON ${list} TO ${to}`];
  });
  await client.query(`BEGIN; SELECT pg_advisory_xact_lock(${GRANT_LOCK});
    GRANT CONNECT ON DATABASE ${escapeIdentifier(database)} TO ${to};
    GRANT USAGE ON SCHEMA ${escapeIdentifier(schema)} TO ${to};
    GRANT SELECT ON SEQUENCE ${SEQUENCES.join(", ")} TO ${to};
    ${statements.join(";")}`);
  await requireGranted(client, role, schema);
  await client.query("COMMIT");
}

/** If a role may not grant a right that it has, PostgreSQL only warns. */
async function requireGranted(client: Client, role: string, schema: string): Promise<void> {
  const missing = await lackingRights(client, role);
  const { rows } = await client.query<{ mayConnect: boolean; mayUse: boolean }>(
    `SELECT has_database_privilege($1, current_database(), 'CONNECT') AS "mayConnect",
       has_schema_privilege($1, $2, 'USAGE') AS "mayUse"`,
    [role, schema],
  );
  const lacks = [
    ...(rows[0]!.mayConnect ? [] : ["CONNECT on the database"]),
    ...(rows[0]!.mayUse ? [] : [`USAGE on the schema ${schema}`]),
    ...(missing.size === 0 ? [] : [inWords(missing)]),
  ];
  if (lacks.length > 0)
    throw new CommandRefused(
      `The role of DATABASE_URL may not grant ${lacks.join("; ")}. Ask an administrator of PostgreSQL to grant it, and repeat this command. No rights were changed.`,
    );
}

async function placeOfTables(client: Client): Promise<{ database: string; schema: string }> {
  const { rows } = await client.query<{ database: string; schema: string }>(
    `SELECT current_database() AS database, nspname AS schema
     FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace WHERE c.oid = 'migration'::regclass`,
  );
  return rows[0]!;
}
