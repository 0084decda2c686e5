/** An error in the same form for all transports. */
export interface Problem {
  /**
   * One of:
   * - `extensions.code` of the server (docs/reference/errors.md)
   * - `CLOSE_1012` and the like: the close code of the WebSocket
   * - `GAP`: an event was missing, or a patch did not fit
   * - `ROUND_TABLE_JOINED`: an event came from a round table that has no cursor in the list
   * - `BEHIND`: more than `maxPending` events were waiting
   * - `NO_CURSOR`: a message had no `extensions.live`
   * - `SIGNED_OUT`: `token` returned null
   * - `NOT_SENT`: the subscription cannot be sent, for example because its variables are not JSON
   * - `ERROR`: anything else
   */
  readonly code: string;
  readonly message: string;
  /** The minimum delay before the next attempt, in milliseconds; 0 if the server sent none. */
  readonly retryAfter: number;
  /** The original error. */
  readonly cause: unknown;
}

/** Converts any error to a `Problem`: lists of GraphQL errors, errors of Apollo Client and urql, close events and `Error`s. */
export function problemOf(cause: unknown): Problem {
  const coded = errorsIn(cause).find((one) => typeof one.extensions?.["code"] === "string");
  if (coded) {
    const seconds = Number(coded.extensions?.["retryAfterSeconds"] ?? 0);
    return problem(String(coded.extensions?.["code"]), coded.message, cause, seconds > 0 ? seconds * 1_000 : 0);
  }
  if (!isObject(cause)) return problem("ERROR", String(cause), cause);
  const { code, reason, message, networkError } = cause;
  if (typeof code === "number") return problem(`CLOSE_${code}`, typeof reason === "string" ? reason : "", cause);
  if (isObject(networkError)) return problemOf(networkError);
  const text = typeof message === "string" ? message : "";
  return problem(typeof code === "string" ? code : "ERROR", text || (errorsIn(cause)[0]?.message ?? ""), cause);
}

export function problem(code: string, message: string, cause: unknown = null, retryAfter = 0): Problem {
  return { code, message, retryAfter, cause };
}

/**
 * What to do after a problem:
 * - `end`: do not subscribe again
 * - `reload`: load the state again and continue from its cursor
 * - `retry`: subscribe again at once, and wait only if that fails too
 * - `retry later`, `retry much later`: wait first
 * - `renew token`: subscribe once more with a new token
 */
export type Recovery = "end" | "reload" | "retry" | "retry later" | "retry much later" | "renew token";

const RECOVERIES: Readonly<Record<string, Recovery>> = {
  REVOKED: "end",
  SIGNED_OUT: "end",
  NOT_FOUND: "end",
  CURSOR_EXPIRED: "reload",
  CURSOR_AHEAD: "reload",
  EPOCH_CHANGED: "reload",
  ROUND_TABLE_JOINED: "reload",
  UNAUTHENTICATED: "renew token",
  CLOSE_4401: "renew token",
  // Too many sockets of one person: a client that reconnects at once would disconnect another one.
  CLOSE_4429: "retry much later",
  UNAVAILABLE: "retry later",
  INTERNAL_SERVER_ERROR: "retry later",
  ERROR: "retry later",
  GAP: "retry",
  BEHIND: "retry",
};

/** Returns what to do after a problem. An unknown server code means that the request is wrong, so a retry cannot help. */
export function recoveryFor({ code }: Problem): Recovery {
  return RECOVERIES[code] ?? (code.startsWith("CLOSE_") ? "retry" : "end");
}

/** Whether calling `load` again after this problem is useless. */
export function endsLoading({ code }: Problem): boolean {
  return code === "UNAUTHENTICATED" || code === "SIGNED_OUT" || code === "NOT_FOUND" || code === "FORBIDDEN";
}

interface ErrorLike {
  readonly message: string;
  readonly extensions?: Readonly<Record<string, unknown>>;
}

/** The GraphQL errors in a list, in `errors` (Apollo Client 4) or in `graphQLErrors` (urql and Apollo Client 3). */
function errorsIn(cause: unknown): readonly ErrorLike[] {
  if (Array.isArray(cause)) return cause.filter(isErrorLike);
  if (!isObject(cause)) return [];
  const { errors, graphQLErrors } = cause;
  if (Array.isArray(errors)) return errors.filter(isErrorLike);
  if (Array.isArray(graphQLErrors)) return graphQLErrors.filter(isErrorLike);
  return isObject(cause["extensions"]) && isErrorLike(cause) ? [cause] : [];
}

function isErrorLike(value: unknown): value is ErrorLike {
  return isObject(value) && typeof value["message"] === "string";
}

export function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null;
}
