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

/** Returns the rights on the existing tables that a server needs, and a role lacks. Inherited rights count. */
export async function lackingRights(client: ClientBase, role: string): Promise<TablesByRight> {
  return rightsWhere(client, role, `is_needed AND NOT has_table_privilege($1, to_regclass(name), "right")`);
}

/**
 * Returns the rights that a server does not need, and that a role has or can get with SET ROLE. TRIGGER lets it replace a guard.
 * `powersOf()` names superusers and the owner, who have all.
 */
export async function needlessRights(client: ClientBase, role: string): Promise<TablesByRight> {
  return rightsWhere(
    client,
    role,
    `NOT is_needed AND EXISTS (
       SELECT FROM pg_roles r, pg_class c WHERE c.oid = to_regclass(name) AND pg_has_role($1, r.oid, 'MEMBER')
         AND NOT pg_has_role(r.oid, c.relowner, 'USAGE') AND CASE WHEN "right" IN ('INSERT', 'UPDATE')
           THEN has_any_column_privilege(r.oid, c.oid, "right") ELSE has_table_privilege(r.oid, c.oid, "right") END)`,
  );
}

async function rightsWhere(client: ClientBase, role: string, condition: string): Promise<TablesByRight> {
  const tables = await tablesOfRotunda();
  const all = [...TABLE_RIGHTS, "TRUNCATE", "TRIGGER"].flatMap((right) =>
    tables.toSorted().map((name) => {
      const needed: readonly string[] = PROTECTED_TABLES.get(name) ?? TABLE_RIGHTS;
      return { name, right, is_needed: needed.includes(right) };
    }),
  );
  const { rows } = await client.query<{ name: string; right: string }>(
    `SELECT name, "right" FROM ROWS FROM (json_to_recordset($2) AS (name text, "right" text, is_needed boolean)) WITH ORDINALITY
     WHERE ${condition} ORDER BY ordinality`,
    [role, JSON.stringify(all)],
  );
  const byRight = new Map<string, string[]>();
  for (const { name, right } of rows) byRight.getOrInsert(right, []).push(name);
  return byRight;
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

/**
 * Returns how a role that does not own the tables could still get at them, in words that follow "It". With SET ROLE, it has the
 * powers of every role of which it is a member, also without INHERIT or through other roles.
 */
export async function powersOf(client: ClientBase, role: string): Promise<string[]> {
  const { rows } = await client.query<{ power: string }>(
    `SELECT DISTINCT ON (rank) CASE WHEN r.rolname = $1 THEN power ELSE format('is a member of %s, which %s', r.rolname, power) END AS power
     FROM pg_roles r, pg_database d, pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace,
       LATERAL (VALUES
         (1, r.rolsuper, 'is a superuser'),
         (2, r.oid = c.relowner, 'owns the tables'),
         (3, r.oid IN (n.nspowner, d.datdba), 'owns the database or its schema'),
         (4, has_schema_privilege(r.oid, n.oid, 'CREATE'), 'has CREATE on the schema'),
         (5, r.rolcreaterole AND current_setting('server_version_num')::int < 160000, 'has CREATEROLE'),
         (6, r.rolreplication, 'has REPLICATION'),
         (7, r.rolname IN ('pg_execute_server_program', 'pg_read_server_files', 'pg_write_server_files'),
           'can use files or programs of the database server'),
         (8, has_parameter_privilege(r.oid, 'session_replication_role', 'SET, ALTER SYSTEM'),
           'can switch off triggers with session_replication_role')
       ) AS powers (rank, is_held, power)
     WHERE pg_has_role($1, r.oid, 'MEMBER') AND d.datname = current_database() AND c.oid = to_regclass('migration')
       AND is_held AND (rank = 1 OR NOT r.rolsuper)
     ORDER BY rank, r.rolname <> $1, r.rolname`,
    [role],
  );
  return rows.map(({ power }) => power);
}
