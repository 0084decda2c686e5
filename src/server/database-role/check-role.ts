/** Says what a database role lacks, and what it has in excess. */
import type { ClientBase } from "pg";
import { migrationState } from "../migration-state.js";
import { remedy, remedyAfterBackup } from "./advice.js";
import {
  compareRights,
  currentRole,
  powersOf,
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
  const { name, owner, isOwner, mayCreate } = await currentRole(client);
  if (isOwner || (owner === null && mayCreate)) return;
  if (owner === null)
    throw new RightsMissing(
      `The role ${name} finds no tables of Rotunda, and may not create any. ${remedy(name)} If you want to restore a backup, do that first, also as the owner.`,
    );
  if (!(await client.query("SELECT WHERE has_table_privilege('migration', 'SELECT')")).rowCount)
    throw new RightsMissing((await missingRights(client))!.message);
  const { pending } = await migrationState(client);
  if (pending.length > 0)
    throw new RightsMissing(
      `The tables must be updated for this version (${listOf(pending)}), which only their owner, ${owner}, can do. ${remedyAfterBackup(name)}`,
    );
}

/** Returns null if the role has all rights that a server needs. `isReadable`: it can at least read every table. */
export async function missingRights(client: ClientBase): Promise<{ message: string; isReadable: boolean } | null> {
  const { name } = await currentRole(client);
  const { missing } = await compareRights(client, name);
  if (missing.size === 0) return null;
  return {
    message: `The role ${name} lacks ${inWords(missing)}. ${remedy(name)}`,
    isReadable: !missing.has("SELECT"),
  };
}

/** Returns a warning if a role that does not own the tables is less restricted than it seems, otherwise null. */
export async function excessRights(client: ClientBase, role: string): Promise<string | null> {
  const { excess } = await compareRights(client, role);
  const reasons = [...(await powersOf(client, role)), ...(excess.size > 0 ? [`has ${inWords(excess)}`] : [])];
  if (reasons.length === 0) return null;
  return `The role ${role} has more rights than a server needs, which weakens the protection of the audit trail. It ${reasons.join(", and ")}.`;
}

/** Returns why pg_dump would fail with a role, by default that of the connection. Returns null if it can read everything. */
export async function backupObstacle(client: ClientBase, role?: string): Promise<string | null> {
  const name = role ?? (await currentRole(client)).name;
  const unreadable = await unreadableForBackup(client, name);
  if (unreadable.length === 0) return null;
  const own = new Set([...(await tablesOfRotunda()), ...SEQUENCES]);
  // Without the right to use the schema, the names begin with it.
  const others = unreadable.filter((relation) => !own.has(relation.split(".").at(-1)!));
  return [
    `The role ${name} cannot read ${listOf(unreadable)}.`,
    ...(others.length < unreadable.length ? [remedyAfterBackup(name)] : []),
    ...(others.length > 0
      ? [
          `This version of Rotunda does not use ${listOf(others)}: let the role read all their rows, or move them to another database.`,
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
