/** Types for tests; the page itself is plain JavaScript. */
export function describeChanges(before: unknown, after: unknown): string[];
export function describeEvent(event: object): string[];
