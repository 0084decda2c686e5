export type Json = null | boolean | number | string | readonly Json[] | { readonly [key: string]: Json | undefined };

/**
 * Returns JSON with sorted keys and without undefined properties. Equal values give equal text, so it can be hashed.
 */
export function canonicalJson(value: Json | undefined): string {
  if (value === undefined) return "null";
  if (value === null || typeof value !== "object") return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map((item: Json) => canonicalJson(item)).join(",")}]`;
  const record = value as { readonly [key: string]: Json | undefined };
  const entries = Object.keys(record)
    .filter((key) => record[key] !== undefined)
    .sort();
  return `{${entries.map((key) => `${JSON.stringify(key)}:${canonicalJson(record[key])}`).join(",")}}`;
}

/** Whether two objects give the same JSON, in whatever order their keys are. */
export function isSameJson(one: object, other: object): boolean {
  const textOf = (value: object): string => canonicalJson(JSON.parse(JSON.stringify(value)) as Json);
  return textOf(one) === textOf(other);
}
