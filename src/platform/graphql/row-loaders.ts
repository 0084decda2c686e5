import type { EntityManager } from "typeorm";
import type { Reader } from "../database/database.js";
import { anyOf, columnsOf, queryPrepared, toEntity } from "../database/prepared-statements.js";
import { type Context, groupByKey, joinKey, orderByKey, splitKeys } from "./context.js";

type Column<Row> = keyof Row & string;
/** One column, or two that identify a row together. */
type KeyColumns<Row> = Column<Row> | readonly [Column<Row>, Column<Row>];

/** Parts of the SQL statement. If another table is joined, columns need the name of their table. */
interface Clauses {
  readonly join?: string;
  readonly where?: string;
  readonly orderBy?: string;
}

/**
 * Returns a batch function for `Context.load` that finds one row by the value of a column. If there are two columns, a key
 * contains both values (`joinKey`).
 */
export function rowBy<Row extends object>(type: new () => Row, columns: KeyColumns<Row>, clauses: Clauses = {}) {
  const { select, keyOf } = selectionBy(type, columns, clauses);
  return async (reader: Reader, keys: readonly string[]): Promise<(Row | null)[]> =>
    orderByKey(keys, await select(reader, keys), keyOf);
}

/** Like `rowBy`, but for columns whose values several rows can have in common. */
export function rowsBy<Row extends object>(
  type: new () => Row,
  columns: KeyColumns<Row>,
  clauses: Clauses & { readonly orderBy: string },
) {
  const { select, keyOf } = selectionBy(type, columns, clauses);
  return async (reader: Reader, keys: readonly string[]): Promise<Row[][]> =>
    groupByKey(keys, await select(reader, keys), keyOf);
}

/** Finds one row in a transaction, with the prepared statement of a function from `rowBy`. */
export async function findIn<Row>(
  tx: EntityManager,
  rowsByKey: (reader: Reader, keys: readonly string[]) => Promise<(Row | null)[]>,
  key: string,
): Promise<Row | null> {
  const [row] = await rowsByKey({ read: (work) => work(tx) }, [key]);
  return row ?? null;
}

/** What a function needs that reads for a request or in a transaction. */
export type Loads = Pick<Context, "load">;

/** Reads in a transaction, without batches or a cache. Its one connection takes one statement after the other. */
export function loadsIn(tx: EntityManager): Loads {
  let last: Promise<unknown> = Promise.resolve();
  return {
    async load(rowsByKey, key) {
      const rows = last.then(() => rowsByKey({ read: (work) => work(tx) }, [key]));
      last = rows;
      return (await rows)[0]!;
    },
  };
}

/** Like `findIn`, for several keys. Returns the rows that exist by key, and costs no statement without a key. */
export async function findAllIn<Row>(
  tx: EntityManager,
  rowsByKey: (reader: Reader, keys: readonly string[]) => Promise<(Row | null)[]>,
  keys: readonly string[],
): Promise<Map<string, Row>> {
  const rows = keys.length > 0 ? await rowsByKey({ read: (work) => work(tx) }, keys) : [];
  return new Map(rows.flatMap((row, index) => (row ? [[keys[index]!, row]] : [])));
}

let statements = 0;

function selectionBy<Row extends object>(type: new () => Row, columns: KeyColumns<Row>, clauses: Clauses) {
  const properties: readonly Column<Row>[] = typeof columns === "string" ? [columns] : columns;
  const name = `rows ${(statements += 1)}`;
  let text: string | null = null;
  const select = async (reader: Reader, keys: readonly string[]): Promise<Row[]> => {
    if (keys.length === 0) return [];
    return reader.read(async (tx) => {
      text ??= statementOf(tx, type, properties, clauses);
      return (await queryPrepared<object>(tx, name, text, splitKeys(keys))).map((row) => toEntity(tx, type, row));
    });
  };
  return { select, keyOf: (row: Row): string => joinKey(...properties.map((property) => String(row[property]))) };
}

function statementOf<Row extends object>(
  tx: EntityManager,
  type: new () => Row,
  properties: readonly string[],
  { join = "", where, orderBy }: Clauses,
): string {
  const metadata = tx.connection.getMetadata(type);
  const table = metadata.tableName;
  const conditions = properties.map((property, index) => {
    const column = metadata.findColumnWithPropertyName(property)!;
    return `${table}.${column.databaseName} = ${anyOf(`$${index + 1}`, tx.connection.driver.normalizeType(column))}`;
  });
  if (where) conditions.push(where);
  return `SELECT ${columnsOf(tx, type, table)} FROM ${table} ${join} WHERE ${conditions.join(" AND ")}
    ${orderBy ? `ORDER BY ${orderBy}` : ""}`;
}
