/** Says what a database role lacks, and what it has in excess. */
import type { ClientBase } from "pg";
import { migrationState } from "../../platform/database/migration-state.js";
import { NewerTables } from "../../platform/database/other-releases.js";
import { grantCommand, remedy, remedyAfterBackup, WRONG_OWNER } from "./advice.js";
import {
  currentRole,
  lackingRights,
  needlessRights,
  powersOf,
  type Role,
  tablesOfOthers,
  SEQUENCES,
  tablesOfRotunda,
  type TablesByRight,
  unreadableForBackup,
} from "./rights.js";

/** The role of the connection cannot do the work. The message says what is missing and how to grant it. */
export class RightsMissing extends Error {}

const NAMES_SHOWN = 12;

/** Throws `RightsMissing` if the tables are missing or outdated, and the role cannot change that. */
export async function requireCurrentTables(client: ClientBase): Promise<void> {
  const role = await currentRole(client);
  const { name, owner } = role;
  if (role.isOwner || (owner === null && role.mayCreate)) return;
  if (owner === null)
    throw new RightsMissing(
      hiddenTables(role) ??
        missingCreate(role) ??
        `The role ${name} finds no tables of Rotunda, and may not create any in this database, which belongs to ${role.databaseOwner}. ${remedy(name)} If you want to restore a backup, do that first, also as the owner. ${WRONG_OWNER}`,
    );
  if (!(await client.query("SELECT WHERE has_table_privilege('migration', 'SELECT')")).rowCount)
    throw new RightsMissing((await missingRights(client))!.message);
  const { pending, isNewer } = await migrationState(client);
  if (isNewer) throw new NewerTables();
  if (pending.length > 0)
    throw new RightsMissing(
      `The tables must be updated for this version (${listOf(pending)}), which only their owner, ${owner}, can do. Stop all nodes. ${remedyAfterBackup(name)}`,
    );
}

/** If the connection finds no tables although the database has them, returns why. */
export function hiddenTables({ name, owner, schemaWithTables }: Role): string | null {
  if (owner !== null || schemaWithTables === null) return null;
  return `The tables are in the schema ${schemaWithTables}, but the role ${name} lacks USAGE on it, or does not have it in its search_path. ${remedy(name)}`;
}

/** If the owner of the database cannot create tables, returns why. No command of Rotunda can change this. */
export function missingCreate({ name, mayCreate, isInCharge }: Role): string | null {
  if (mayCreate || !isInCharge) return null;
  return `The role ${name} owns the database, but lacks CREATE on the schema, usually public. An administrator of PostgreSQL must grant it.`;
}

/** Where everybody may create tables, a role that was meant to be restricted can become their owner. Returns a warning, or null. */
export function accidentalOwner({ name, owner, mayCreate, isInCharge }: Role): string | null {
  if (isInCharge || (owner === null ? !mayCreate : owner !== name)) return null;
  const repair = owner === null ? "" : "give the tables to the database's owner with REASSIGN OWNED, ";
  return `The role ${name} ${owner === null ? "would own" : "owns"} the tables, so it is not restricted. If it should be, ${repair}revoke CREATE on the schema, and run ${grantCommand(name)} with the owner's DATABASE_URL.`;
}

/** For the owner of the tables: returns advice if some belong to another role, as after a migration by a superuser. */
export async function mixedOwners(client: ClientBase, owner: string): Promise<string | null> {
  const tables = await tablesOfOthers(client);
  if (tables.length === 0) return null;
  return `Another role than ${owner} owns ${listOf(tables)}. An administrator of PostgreSQL must correct this with ALTER TABLE … OWNER TO.`;
}

/** Returns null if the role has all rights that a server needs. `isReadable`: it can at least read every table. */
export async function missingRights(client: ClientBase): Promise<{ message: string; isReadable: boolean } | null> {
  const { name, owner, isOwner } = await currentRole(client);
  const missing = await lackingRights(client, name);
  if (missing.size === 0) return null;
  const advice = isOwner
    ? ((await mixedOwners(client, owner!)) ?? "It owns the tables, so it can GRANT this to itself.")
    : remedy(name);
  return {
    message: `The role ${name} lacks ${inWords(missing)}. ${advice}`,
    isReadable: !missing.has("SELECT"),
  };
}

/** Returns a warning if a role that does not own the tables is less restricted than it seems, otherwise null. */
export async function excessRights(client: ClientBase, role: string): Promise<string | null> {
  const excess = await needlessRights(client, role);
  const reasons = [...(await powersOf(client, role)), ...(excess.size > 0 ? [`has ${inWords(excess)}`] : [])];
  if (reasons.length === 0) return null;
  return `The role ${role} has more rights than a server needs, which weakens the protection of the audit trail. It ${reasons.join(", and ")}.`;
}

/** Returns why pg_dump would fail with a role, by default that of the connection. Returns null if it can read everything. */
export async function backupObstacle(client: ClientBase, role?: string): Promise<string | null> {
  const current = await currentRole(client);
  const name = role ?? current.name;
  const unreadable = await unreadableForBackup(client, name);
  if (unreadable.length === 0) return null;
  const own = new Set([...(await tablesOfRotunda()), ...SEQUENCES]);
  // Without the right to use the schema, the names begin with it.
  const others = unreadable.filter((relation) => !own.has(relation.split(".").at(-1)!));
  return [
    `The role ${name} cannot read ${listOf(unreadable)}.`,
    ...(others.length < unreadable.length && !current.isOwner ? [remedyAfterBackup(name)] : []),
    ...(others.length > 0
      ? [
          `This version of Rotunda does not use ${listOf(others)}: let the role read all of that, or move it to another database.`,
        ]
      : []),
  ].join(" ");
}

/** For example "SELECT, INSERT on vote; DELETE on comment, notice". */
export function inWords(tablesByRight: TablesByRight): string {
  const rightsByTable = new Map<string, string[]>();
  for (const [right, tables] of tablesByRight)
    for (const table of tables) rightsByTable.getOrInsert(table, []).push(right);
  const groups = Map.groupBy(rightsByTable.keys(), (table) => rightsByTable.get(table)!.join(", "));
  return [...groups].map(([rights, tables]) => `${rights} on ${listOf(tables)}`).join("; ");
}

function listOf(names: readonly string[]): string {
  const more = names.length - NAMES_SHOWN;
  return more > 1 ? `${names.slice(0, NAMES_SHOWN).join(", ")} and ${more} more` : names.join(", ");
}
