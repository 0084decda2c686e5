export const PAGE_INFO = "pageInfo { hasNextPage endCursor }";

export interface ListPage<Row> {
  readonly nodes: readonly Row[];
  readonly pageInfo: { readonly hasNextPage: boolean; readonly endCursor: string | null };
}

/** Returns all rows of a connection. Each page is a snapshot of its own, so a later one can name what an earlier one lacks. */
export async function readAll<Row>(readPage: (after: string | null) => Promise<ListPage<Row>>): Promise<Row[]> {
  const rows: Row[] = [];
  let after: string | null = null;
  do {
    const { nodes, pageInfo }: ListPage<Row> = await readPage(after);
    rows.push(...nodes);
    after = pageInfo.hasNextPage ? pageInfo.endCursor : null;
  } while (after);
  return rows;
}
