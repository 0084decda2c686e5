/** Returns the rank of a topic as screens show it. The API also ranks a topic that nobody chose, but that is no priority. */
export const rankOf = ({ rank, count }: { readonly rank: number; readonly count: number }): number | null =>
  count > 0 ? rank : null;
