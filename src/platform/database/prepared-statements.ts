import type pg from "pg";
import type { EntityManager } from "typeorm";
import type { PostgresDriver } from "typeorm/driver/postgres/PostgresDriver.js";
import type { ColumnMetadata } from "typeorm/metadata/ColumnMetadata.js";

/**
 * Returns the columns of an entity as an SQL list, without those that are loaded only on request. Prepared statements must
 * not use `*`: they would fail on existing connections after another node has added a column with a migration.
 * A prefix keeps the columns of two entities in one row apart.
 */
export function columnsOf(tx: EntityManager, type: new () => object, table: string, prefix = ""): string {
  return selectedColumns(tx, type)
    .map(({ databaseName }) => `${table}.${databaseName}${prefix && ` AS ${prefix}${databaseName}`}`)
    .join(", ");
}

/** Creates an entity from a row that was selected with `columnsOf`. */
export function toEntity<One extends object>(tx: EntityManager, type: new () => One, row: object, prefix = ""): One {
  const entity = new type() as Record<string, unknown>;
  for (const column of selectedColumns(tx, type)) {
    const value = (row as Record<string, unknown>)[prefix ? prefix + column.databaseName : column.databaseName];
    entity[column.propertyName] = tx.connection.driver.prepareHydratedValue(value, column);
  }
  return entity as One;
}

const selectedColumns = (tx: EntityManager, type: new () => object): readonly ColumnMetadata[] =>
  tx.connection.getMetadata(type).columns.filter(({ isSelect }) => isSelect);

/**
 * SQL for the SELECT of the first prepared statement of a transaction. By default, PostgreSQL plans a prepared statement again
 * for each of its first five executions on a connection, which takes longer than recording a small batch of votes. The plan must
 * use indexes even if the tables are still empty, because the connection keeps it. A scan that cannot use one then looks so
 * costly that PostgreSQL would compile it (JIT). The settings apply until the end of the transaction.
 */
export const KEEP_PLANS =
  "set_config('plan_cache_mode', 'force_generic_plan', true), set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)";

/**
 * Returns SQL for `= ANY(…)` with an array parameter of a prepared statement. PostgreSQL plans a statement again each time
 * that it sees a short array, because it hopes for a better plan. It cannot look into a subquery.
 */
export function anyOf(parameter: string, type = "uuid"): string {
  return `ANY((SELECT ${parameter}::${type}[])::${type}[])`;
}

/**
 * Returns SQL that runs a query with joins once for each key. The keys are in arrays of UUIDs, and the query finds them in `k`
 * under these names. With `anyOf`, the plan would be made for ten keys, and would read all rows of small tables for one.
 */
export function forEachKey(names: readonly string[], query: string): string {
  const arrays = names.map((_name, index) => `(SELECT $${index + 1}::uuid[])`);
  return `SELECT found.* FROM unnest(${arrays.join(", ")}) AS k(${names.join(", ")}) CROSS JOIN LATERAL (${query} OFFSET 0) found`;
}

/**
 * Runs a frequent statement as a prepared statement, because planning often takes ten times as long as the execution. After five
 * executions, a connection keeps the plan until the statistics of its tables change. Returns the rows, also those of RETURNING.
 */
export async function queryPrepared<Row>(
  tx: EntityManager,
  name: string,
  text: string,
  values: unknown[],
): Promise<Row[]> {
  const { queryRunner, connection } = tx;
  const source = queryRunner ?? ((connection.driver as PostgresDriver).master as pg.Pool);
  const client = (await source.connect()) as pg.PoolClient;
  try {
    // A plan from outside must not replace the one that a transaction has made with KEEP_PLANS.
    return (await client.query({ name: queryRunner ? name : `${name} alone`, text, values })).rows as Row[];
  } catch (error) {
    // The log shows the statement, as it does for those of TypeORM.
    throw Object.assign(error as Error, { query: text });
  } finally {
    if (!queryRunner) client.release();
  }
}
