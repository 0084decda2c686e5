/**
 * Says in lines of plain text how a result of a live query differs from the previous one.
 *
 * @param {unknown} before
 * @param {unknown} after
 * @param {string[]} [path] the names of the fields that lead to these values
 * @returns {string[]}
 */
export function describeChanges(before, after, path = []) {
  if (JSON.stringify(before) === JSON.stringify(after)) return [];
  if (Array.isArray(before) && Array.isArray(after)) return listChanges(before, after, path);
  if (!isObject(after)) return [`${label(path)}: ${isObject(before) ? "" : `${String(before)} → `}${String(after)}`];
  if (!isObject(before) || before.id !== after.id) return [`${label(path)}: ${summary(after)}`];
  return Object.keys(after).flatMap((field) => describeChanges(before[field], after[field], [...path, field]));
}

/** @type {(event: object) => string[]} Describes an event with one line for each field. */
export function describeEvent(event) {
  return Object.entries(event).flatMap(([field, value]) => {
    if (field === "__typename") return [value];
    const text = isTechnical(field) ? "" : summary(value);
    return text ? [`${field}: ${text}`] : [];
  });
}

/** @type {(before: unknown[], after: unknown[], path: string[]) => string[]} Entries without an id are equal if their content is. */
function listChanges(before, after, path) {
  const keyOf = (entry) => entry?.id ?? entry?.node?.id ?? JSON.stringify(entry);
  const left = [...before];
  const lines = after.flatMap((entry) => {
    const index = left.findIndex((earlier) => keyOf(earlier) === keyOf(entry));
    if (index < 0) return [`+ ${label(path)}: ${summary(entry) || keyOf(entry)}`];
    return describeChanges(left.splice(index, 1)[0], entry, path);
  });
  const removed = left.map((entry) => `− ${label(path)}: ${valuesOf(entry)[0] ?? keyOf(entry)}`);
  return lines.length + removed.length > 0 ? [...lines, ...removed] : [`${label(path)}: in a new order`];
}

/** @type {(path: string[]) => string} The last two names are enough to find a field in the operation. */
const label = (path) =>
  path
    .filter((field) => !["nodes", "edges", "node"].includes(field))
    .slice(-2)
    .join(".") || "result";

/** @type {(value: unknown) => string} */
const summary = (value) => valuesOf(value).join(", ");

/** @type {(value: unknown, field?: string) => string[]} A number or a flag means nothing without its name. */
function valuesOf(value, field) {
  if (value === null || value === undefined) return [];
  if (Array.isArray(value)) return value.flatMap((entry) => valuesOf(entry, field));
  if (isObject(value))
    return Object.entries(value).flatMap(([name, child]) => (isTechnical(name) ? [] : valuesOf(child, name)));
  return [typeof value === "string" || !field ? String(value) : `${field} ${String(value)}`];
}

/** @type {(field: string) => boolean} */
const isTechnical = (field) => /^(__typename|id|cursor|seq)$|(Id|Cursor)$/.test(field);
/** @type {(value: unknown) => boolean} */
const isObject = (value) => typeof value === "object" && value !== null;
