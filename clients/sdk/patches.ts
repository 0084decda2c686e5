import type { MessageSink } from "./compressed-results.js";
import { isObject } from "./error-handling.js";
import type { Sink } from "./types.js";

/** The part of JSON Patch (RFC 6902) that the server uses. It adds and removes only items of lists. */
export interface PatchOperation {
  readonly op: "add" | "remove" | "replace";
  readonly path: string;
  readonly value?: unknown;
}

interface Extensions {
  readonly live?: { readonly revision?: number; readonly patch?: readonly PatchOperation[] };
}

/** Passes whole results to the sink. A patch that does not fit is a `GAP`, after which the SDK subscribes again. */
export function withWholeResults(sink: Sink | MessageSink): MessageSink {
  let data: unknown;
  let last = NaN;
  return {
    next(message) {
      const { patch, revision = NaN } = (message.extensions as Extensions | undefined)?.live ?? {};
      try {
        data = patch ? applyPatch(revision === last + 1 && data, patch) : message.data;
      } catch {
        return sink.error({ code: "GAP", message: "A patch did not fit the result before it." });
      }
      last = revision;
      if (revision) freeze(data);
      sink.next(patch ? { data, extensions: { live: { cursor: String(revision), revision } } } : message);
    },
    error: (error) => sink.error(error),
    complete: () => sink.complete(),
  };
}

/** The next patch names items by their place, so it would change the wrong one in a list that a program has sorted. */
function freeze(value: unknown): void {
  if (isObject(value) && !Object.isFrozen(value)) Object.values(Object.freeze(value)).forEach(freeze);
}

/** Returns a changed copy that shares all unchanged parts with `data`. Throws if a path does not exist. */
export function applyPatch(data: unknown, patch: readonly PatchOperation[]): unknown {
  return patch.reduce((result, operation) => apply(result, operation.path.split("/").slice(1), operation), data);
}

function apply(parent: unknown, [key, ...rest]: readonly string[], operation: PatchOperation): unknown {
  const { op, value } = operation;
  if (key === undefined) {
    if (op === "replace") return value;
  } else if (Array.isArray(parent)) {
    const [list, index] = [[...(parent as unknown[])], Number(key)];
    const here = rest.length === 0 && op;
    if (here === "add" && (index in list || index === list.length)) list.splice(index, 0, value);
    else if (!(index in list)) throw new RangeError(operation.path);
    else if (here === "remove") list.splice(index, 1);
    else list[index] = apply(list[index], rest, operation);
    return list;
  } else if (isObject(parent) && Object.keys(parent).includes(key))
    // A computed key makes an own property, even if it is `__proto__`.
    return { ...parent, [key]: apply(parent[key], rest, operation) };
  throw new RangeError(operation.path);
}
