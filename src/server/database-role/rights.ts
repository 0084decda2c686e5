/** The rights that the database role of a server needs, and those that a role has. See docs/operating/database-role.md. */
import type { ClientBase } from "pg";

export const TABLE_RIGHTS = ["SELECT", "INSERT", "UPDATE", "DELETE"] as const;

/** The tables on which a server needs fewer than `TABLE_RIGHTS`. Any other right on them weakens the audit trail. */
export const PROTECTED_TABLES: ReadonlyMap<string, readonly string[]> = new Map([
  ["deleted_conference", ["SELECT"]],
  ["migration", ["SELECT"]],
  ["trail_entry", ["SELECT", "INSERT"]],
  ["trail_head", ["SELECT", "INSERT"]],
]);

/** Only a backup reads them. */
export const SEQUENCES = ["migration_id_seq"];

const TABLES_WITHOUT_ENTITY = [
  "failed_attempt",
  "key_directory",
  "live_event",
  "live_incarnation",
  "live_retention",
  "live_taken",
  "live_topic",
  "migration",
  "trail_entry",
  "trail_head",
];

/** Returns the tables of this version. The schema can have others: those of a later version, and the operator's own. */
export async function tablesOfRotunda(): Promise<string[]> {
  const [{ getMetadataArgsStorage }, { ENTITIES }] = await Promise.all([import("typeorm"), import("../modules.js")]);
  const tables = getMetadataArgsStorage().filterTables([...ENTITIES]);
  return [...tables.map(({ name }) => name!), ...TABLES_WITHOUT_ENTITY];
}

export interface Role {
  readonly name: string;
  /** The role that owns the tables; null if the connection finds none. */
  readonly owner: string | null;
  /** Whether it has the rights of that role, as a superuser does. */
  readonly isOwner: boolean;
  readonly mayCreate: boolean;
  readonly databaseOwner: string;
  /** Whether it owns the database, or the schema in which it would create tables. */
  readonly isInCharge: boolean;
  /** A schema with tables of Rotunda, also one that the role may not use or does not search. */
  readonly schemaWithTables: string | null;
}

/** Describes the role of a connection. */
export async function currentRole(client: ClientBase): Promise<Role> {
  const { rows } = await client.query<Role>(
    `SELECT current_user AS name, pg_get_userbyid(relowner) AS owner,
       coalesce(pg_has_role(relowner, 'USAGE'), false) AS "isOwner",
       coalesce(has_schema_privilege(current_schema(), 'CREATE'), false) AS "mayCreate",
       pg_get_userbyid(datdba) AS "databaseOwner", pg_has_role(datdba, 'USAGE') OR EXISTS (
         SELECT FROM pg_namespace WHERE nspname = current_schema() AND pg_has_role(nspowner, 'USAGE')) AS "isInCharge",
       (SELECT min(schemaname::text) FROM pg_tables WHERE tablename = 'trail_entry') AS "schemaWithTables"
     FROM pg_database LEFT JOIN pg_class c ON c.oid = to_regclass('migration') WHERE datname = current_database()`,
  );
  return rows[0]!;
}

/** Returns the tables of Rotunda that the role of the connection does not own. */
export async function tablesOfOthers(client: ClientBase): Promise<string[]> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT name FROM unnest($1::text[]) AS name JOIN pg_class ON oid = to_regclass(name)
     WHERE NOT pg_has_role(relowner, 'USAGE') ORDER BY name`,
    [await tablesOfRotunda()],
  );
  return rows.map(({ name }) => name);
}

/** Names of tables by right. */
export type TablesByRight = ReadonlyMap<string, readonly string[]>;

export interface Differences {
  readonly missing: TablesByRight;
  /** Rights on protected tables that a server does not need. */
  readonly excess: TablesByRight;
}

/** Compares the rights of a role on the existing tables with those that a server needs. Inherited rights count. */
export async function compareRights(client: ClientBase, role: string): Promise<Differences> {
  const { rows } = await client.query<{ table: string; right: string; isHeld: boolean; isHeldInPart: boolean }>(
    `SELECT name AS table, "right", has_table_privilege($1, to_regclass(name), "right") AS "isHeld",
       CASE WHEN "right" IN ('INSERT', 'UPDATE') THEN has_any_column_privilege($1, to_regclass(name), "right") END AS "isHeldInPart"
     FROM unnest($2::text[]) AS name, unnest($3::text[]) WITH ORDINALITY AS rights ("right", position)
     WHERE to_regclass(name) IS NOT NULL ORDER BY position, name`,
    [role, await tablesOfRotunda(), [...TABLE_RIGHTS, "TRUNCATE", "TRIGGER"]],
  );
  const [missing, excess] = [new Map<string, string[]>(), new Map<string, string[]>()];
  for (const { table, right, isHeld, isHeldInPart } of rows) {
    const isNeeded = (PROTECTED_TABLES.get(table) ?? (TABLE_RIGHTS as readonly string[])).includes(right);
    if (isNeeded && !isHeld) missing.getOrInsert(right, []).push(table);
    if (!isNeeded && (isHeld || isHeldInPart) && PROTECTED_TABLES.has(table)) excess.getOrInsert(right, []).push(table);
  }
  return { missing, excess };
}

/** Returns what pg_dump would read, but the role cannot. This includes other schemas. */
export async function unreadableForBackup(client: ClientBase, role: string): Promise<string[]> {
  const { rows } = await client.query<{ name: string }>(
    `SELECT c.oid::regclass::text AS name FROM pg_roles r, pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
     WHERE r.rolname = $1 AND c.relkind IN ('r', 'p', 'S') AND n.nspname !~ '^(pg_|information_schema$)'
       AND NOT EXISTS (SELECT FROM pg_depend d JOIN pg_extension e ON e.oid = d.refobjid
         WHERE d.classid = 'pg_class'::regclass AND d.objid = c.oid AND d.deptype = 'e'
           AND c.oid <> ALL (coalesce(e.extconfig, '{}')))
       AND (NOT has_schema_privilege(r.oid, n.oid, 'USAGE') OR NOT has_table_privilege(r.oid, c.oid, 'SELECT')
         OR c.relrowsecurity AND NOT (r.rolsuper OR r.rolbypassrls)
           AND (c.relforcerowsecurity OR NOT pg_has_role(r.oid, c.relowner, 'USAGE')))
     UNION SELECT 'large objects' FROM pg_largeobject_metadata
     WHERE NOT pg_has_role($1, lomowner, 'USAGE') AND NOT EXISTS (SELECT FROM aclexplode(lomacl)
       WHERE privilege_type = 'SELECT' AND (grantee = 0 OR pg_has_role($1, grantee, 'USAGE')))
     ORDER BY 1`,
    [role],
  );
  return rows.map(({ name }) => name);
}

/** Returns how a role that does not own the tables could still get at them, in words that follow "It". */
export async function powersOf(client: ClientBase, role: string): Promise<string[]> {
  const { rows } = await client.query<{ power: string }>(
    `SELECT power FROM pg_roles r, pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace,
       LATERAL (VALUES
         (pg_has_role(r.oid, c.relowner, 'MEMBER'), 'is a member of the role that owns the tables'),
         (pg_has_role(r.oid, n.nspowner, 'MEMBER')
           OR pg_has_role(r.oid, (SELECT datdba FROM pg_database WHERE datname = current_database()), 'MEMBER'),
           'owns the database or its schema'),
         (has_schema_privilege(r.oid, n.oid, 'CREATE'), 'has CREATE on the schema'),
         (r.rolcreaterole AND current_setting('server_version_num')::int < 160000, 'has CREATEROLE')
       ) AS powers (is_held, power)
     WHERE r.rolname = $1 AND c.oid = to_regclass('migration') AND is_held`,
    [role],
  );
  return rows.map(({ power }) => power);
}
