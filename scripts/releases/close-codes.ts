/** The code with which the server closes a WebSocket, by the key of its cause in `CLOSE`. */
export type CloseCodes = Readonly<Record<string, number>>;

/** Leaves out the reasons, which may get other words. */
export function closeCodesOf(causes: Readonly<Record<string, readonly [number, string]>>): CloseCodes {
  return Object.fromEntries(Object.entries(causes).map(([cause, [code]]) => [cause, code]));
}

/** Compares each cause, because several share a code, and clients decide by the code whether they connect again. */
export function changedCloseCodes(released: CloseCodes, current: CloseCodes): string[] {
  return Object.entries(released).flatMap(([cause, code]) => {
    const now = current[cause];
    if (now === undefined) return [`The close code ${code} for \`${cause}\` was removed.`];
    return now === code ? [] : [`The close code for \`${cause}\` changed from ${code} to ${now}.`];
  });
}
