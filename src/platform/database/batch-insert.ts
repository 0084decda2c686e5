import type { EntityManager, EntityTarget, ObjectLiteral } from "typeorm";
import type { QueryDeepPartialEntity } from "typeorm/query-builder/QueryPartialEntity.js";
import { sqlState } from "./errors.js";
import { withValues, type Sentence } from "../kernel/sentence.js";

/** A row to insert, and the place in a file or list that it comes from, as keys and indexes. */
export interface SourcedRow<Row> {
  readonly path: readonly PropertyKey[];
  readonly row: Row;
}

/** PostgreSQL allows 65,535 parameters per statement, and our widest table has fewer than 20 columns. */
const ROWS_PER_STATEMENT = 1_000;
/** Data exceptions, violated constraints, and values that are too large for an index. */
const REJECTED_DATA = /^(22|23|54)/;

/** Data of a file or list does not fit the data that the server has. `message` is for the author of the file. */
export class DataRejected extends Error {
  override readonly name = "DataRejected";

  constructor(
    readonly path: readonly PropertyKey[],
    readonly sentence: Sentence,
    options?: ErrorOptions,
  ) {
    super(sentence.en, options);
  }
}

/**
 * Writes data that comes from `path`. Throws `DataRejected` if the database does not accept it. Each case of this shows that a
 * check is missing.
 */
export async function writePart<T>(path: readonly PropertyKey[], write: () => Promise<T>): Promise<T> {
  try {
    return await write();
  } catch (error) {
    if (!isRejectedData(error)) throw error;
    const reason = error instanceof Error ? error.message : String(error);
    throw new DataRejected(path, notAccepted({ reason }), { cause: error });
  }
}

const notAccepted = withValues({
  en: "The database does not accept this part ({reason}). Correct it, or leave it out.",
  fr: "La base de données n’accepte pas cette partie ({reason}). Corrigez-la ou omettez-la.",
  es: "La base de datos no acepta esta parte ({reason}). Corríjala u omítala.",
  ar: "لا تقبل قاعدة البيانات هذا الجزء ({reason}). صحّحوه أو احذفوه.",
});

/**
 * Inserts any number of rows in their order, with one statement per thousand rows. Throws `DataRejected` with the path of
 * the first row that the database does not accept.
 */
export async function insertInBatches<Row extends ObjectLiteral>(
  tx: EntityManager,
  target: EntityTarget<Row>,
  rows: readonly SourcedRow<QueryDeepPartialEntity<Row>>[],
): Promise<void> {
  const insert = async (batch: typeof rows): Promise<void> => {
    const values = batch.map(({ row }) => row);
    await tx.createQueryBuilder().insert().into(target).values(values).updateEntity(false).execute();
  };
  for (let from = 0; from < rows.length; from += ROWS_PER_STATEMENT) {
    const batch = rows.slice(from, from + ROWS_PER_STATEMENT);
    await tx.query("SAVEPOINT batch");
    try {
      await insert(batch);
    } catch (error) {
      if (!isRejectedData(error)) throw error;
      // The error does not say which row is wrong, so they are inserted one by one until it occurs again.
      await tx.query("ROLLBACK TO SAVEPOINT batch");
      for (const one of batch) await writePart(one.path, () => insert([one]));
      throw error;
    }
    await tx.query("RELEASE SAVEPOINT batch");
  }
}

function isRejectedData(error: unknown): boolean {
  return REJECTED_DATA.test(sqlState(error) ?? "");
}
