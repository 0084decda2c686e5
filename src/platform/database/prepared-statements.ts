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
 * Returns SQL for `= ANY(…)` with an array parameter of a prepared statement. The planner cannot look into a subquery, so the
 * plan does not depend on the length of the array.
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
 * Runs a frequent statement as a prepared statement, because planning often takes ten times as long as the execution. A
 * connection keeps its first plan until the statistics of its tables change (`PlanKeepingClient`). Returns the rows, also those of RETURNING.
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
    return (await client.query({ name, text, values })).rows as Row[];
  } catch (error) {
    // The log shows the statement, as it does for those of TypeORM.
    throw Object.assign(error as Error, { query: text });
  } finally {
    if (!queryRunner) client.release();
  }
}

/**
 * Awaits steps of a transaction whose statements travel together, in one round trip. PostgreSQL executes them in order, each
 * with its own snapshot, so a read sees what was committed during the wait for a lock before it. The order holds for steps
 * that call `queryPrepared` before their first `await`. All steps run even if one refuses, so the later ones must do no harm then.
 * Rejects with the first error, and only when all have ended, because a statement after the rollback would be committed.
 */
export function inOneRoundTrip<const Steps extends readonly unknown[]>(
  steps: Steps,
): Promise<{ -readonly [Index in keyof Steps]: Awaited<Steps[Index]> }> {
  return Promise.allSettled(steps).then(() => Promise.all(steps));
}
