import type { Json } from "./json.js";

/** An operation of JSON Patch (RFC 6902). */
export type PatchOperation =
  | { readonly op: "add" | "replace"; readonly path: string; readonly value: Json }
  | { readonly op: "remove"; readonly path: string };

type JsonObject = { readonly [key: string]: Json };

/**
 * Returns the operations that turn one GraphQL result into another; none if they are equal. Keys are GraphQL names, so paths
 * need no escapes. Only items of lists are added and removed: an object with other keys is replaced.
 */
export function diff(from: Json, to: Json, path = ""): PatchOperation[] {
  if (from === to) return [];
  const replacement: PatchOperation[] = [{ op: "replace", path, value: to }];
  if (isObject(from) && isObject(to) && Object.keys(from).join() === Object.keys(to).join())
    return Object.keys(to).flatMap((key) => diff(from[key]!, to[key]!, `${path}/${key}`));
  if (!Array.isArray(from) || !Array.isArray(to)) return replacement;
  const patch = diffLists(from, to, path);
  return patch.length > 1 && JSON.stringify(patch).length > JSON.stringify(replacement).length ? replacement : patch;
}

/** Pairs items by their identity, so that a new paragraph does not resend those after it, although their numbers change. */
function diffLists(from: readonly Json[], to: readonly Json[], path: string): PatchOperation[] {
  const [before, after] = [from.map(identityOf), to.map(identityOf)];
  const [placesBefore, placesAfter] = [placesOf(before), placesOf(after)];
  const patches: PatchOperation[][] = [];
  // The patched list has the items of `to` before `next`, and then those of `from` from `old` on.
  for (let old = 0, next = 0; old < from.length || next < to.length;) {
    const additions = distanceTo(placesAfter.get(before[old]), next);
    const removals = distanceTo(placesBefore.get(after[next]), old);
    const arePaired = before[old] === after[next] || Math.min(additions, removals) === Infinity;
    const here = `${path}/${next}`;
    if (old < from.length && next < to.length && arePaired) patches.push(diff(from[old++]!, to[next++]!, here));
    else if (old === from.length || additions < removals) patches.push([{ op: "add", path: here, value: to[next++]! }]);
    else {
      patches.push([{ op: "remove", path: here }]);
      old += 1;
    }
  }
  return patches.flat();
}

/** A wrong guess only makes the patch longer. */
function identityOf(item: Json): string {
  return typeof item === "string" ? item : (firstIdIn(item) ?? JSON.stringify(item));
}

function firstIdIn(item: Json): string | undefined {
  if (!isObject(item)) return undefined;
  for (const [key, value] of Object.entries(item)) {
    const id = typeof value === "string" && /^id$|^key$|Id$/.test(key) ? value : firstIdIn(value);
    if (id !== undefined) return id;
  }
  return undefined;
}

function placesOf(identities: readonly string[]): Map<string | undefined, number> {
  return new Map(identities.map((identity, index) => [identity, index]));
}

function distanceTo(place: number | undefined, start: number): number {
  return place === undefined || place < start ? Infinity : place - start;
}

function isObject(value: Json): value is JsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
