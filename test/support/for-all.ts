import { it } from "@jest/globals";

/**
 * Declares one test for a table whose rows are generated. It checks the rows in turn, and fails with the name and the
 * error of each row that fails. An empty table fails too.
 *
 * The timeout is for one row, so that a row that hangs is named like any other.
 */
export function itForAll<Row>(
  title: string,
  rows: readonly Row[],
  nameOf: (row: Row) => string,
  check: (row: Row) => unknown,
  rowTimeout = 60_000,
): void {
  it(title, () => checkAll(rows, nameOf, check, rowTimeout), (rows.length + 1) * rowTimeout);
}

export async function checkAll<Row>(
  rows: readonly Row[],
  nameOf: (row: Row) => string,
  check: (row: Row) => unknown,
  rowTimeout: number,
): Promise<void> {
  if (rows.length === 0) throw new Error("The table is empty, so nothing was checked.");
  const offenders: { name: string; error: Error }[] = [];
  for (const row of rows) {
    try {
      await within(rowTimeout, check(row));
    } catch (error) {
      offenders.push({ name: nameOf(row), error: error as Error });
    }
  }
  if (offenders.length === 0) return;
  // The names come first, because the summary of .ci/run shows only the beginning of an error.
  const summary = `${offenders.length} of ${rows.length} rows failed: ${offenders.map(({ name }) => name).join("; ")}`;
  const reasons = offenders.map(({ name, error }) => `${name}: ${error?.message ?? String(error)}`);
  throw new Error([summary, ...reasons].join("\n\n"), { cause: offenders[0]!.error });
}

async function within(milliseconds: number, work: unknown): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`The check did not end within ${milliseconds} ms.`)), milliseconds);
  });
  await Promise.race([work, timeout]).finally(() => clearTimeout(timer));
}
