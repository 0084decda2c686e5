/**
 * A row copy is the backup of a laptop without pg_dump: a signature, then JSON lines in gzip. The first line is the
 * `Header`, and each further one a `Batch`. The migrations stand for the definitions of the tables.
 */
export const SIGNATURE: Buffer = Buffer.from("Rotunda row copy 1\n");

export interface Header {
  /** The names of the migrations that the database had run. */
  readonly migrations: readonly string[];
}

export interface Batch {
  readonly table: string;
  readonly columns: readonly string[];
  /** Values are PostgreSQL's own texts, so that nothing is rounded. */
  readonly rows: readonly (readonly (string | null)[])[];
}

export interface Table {
  readonly name: string;
  /** The SQL type of each column. */
  readonly types: Readonly<Record<string, string>>;
}

/** Selects each `Table` whose rows are copied. */
export const TABLES = `
  SELECT c.relname AS name, json_object_agg(a.attname, format_type(a.atttypid, a.atttypmod) ORDER BY a.attnum) AS types
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_attribute a ON a.attrelid = c.oid
  WHERE n.nspname = current_schema() AND c.relkind = 'r' AND c.relname <> 'migration'
    AND a.attnum > 0 AND NOT a.attisdropped AND a.attgenerated = ''
  GROUP BY c.relname ORDER BY c.relname`;
