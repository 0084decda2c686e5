import { randomInt } from "node:crypto";
import { GraphQLError, type GraphQLFormattedError } from "graphql";
import { isTemporary } from "../database/errors.js";
import { uuidv4 } from "../kernel/ids.js";
import { type HintSources, withHint } from "./error-hints.js";

/** All values of `extensions.code`. docs/reference/errors.md explains them. */
export const ERROR_CODES = [
  "UNAUTHENTICATED",
  "FORBIDDEN",
  "BAD_USER_INPUT",
  "BAD_REQUEST",
  "GRAPHQL_PARSE_FAILED",
  "GRAPHQL_VALIDATION_FAILED",
  "OPERATION_RESOLUTION_FAILURE",
  "LIMIT_EXCEEDED",
  "NOT_FOUND",
  "REVOKED",
  "CURSOR_EXPIRED",
  "CURSOR_AHEAD",
  "EPOCH_CHANGED",
  "UNAVAILABLE",
  "INTERNAL_SERVER_ERROR",
] as const;
export type ErrorCode = (typeof ERROR_CODES)[number];

/** The most errors in one result. */
export const MAX_ERRORS = 5;

export const UNAVAILABLE_MESSAGE = "The server could not do this right now. Send it again in a moment.";

/** Different for each client, so that they do not all come back at the same moment. */
export const retryAfterSeconds = (): number => randomInt(2, 6);

/** An error of the request. The client receives its message and details, so they must not contain secrets. */
export class RequestError extends GraphQLError {
  constructor(code: ErrorCode, message: string, details: Record<string, unknown> = {}) {
    super(message, { extensions: { code, ...details } });
  }
}

/** The error for an access token that does not work. */
export function invalidToken(): RequestError {
  return new RequestError(
    "UNAUTHENTICATED",
    "The token does not work or has expired. Use refreshSession, or sign in again with your access code. A program needs a valid API token for this conference.",
    { http: { status: 401 } },
  );
}

const TOO_MANY_TOKENS = /^Syntax Error: Document contains more tha[nt] (\d+) tokens/;
const PUBLIC_KEYS = new Set(["earliest", "head", "retryAfterSeconds", "limit", "requiredScope"]);

export interface MaskOptions extends HintSources {
  /** Called for each masked error, with the id that the client receives instead. */
  readonly log: (error: unknown, errorId: string) => void;
  /** False removes all names of the schema that the client has not sent itself. */
  readonly revealSchema: boolean;
}

/**
 * Returns an error in the form that clients may see, for HTTP and WebSocket. Internal errors are replaced by an id.
 * Other errors lose their stack and the values that they repeat.
 */
export function maskError(
  formatted: GraphQLFormattedError,
  thrown: unknown,
  options: MaskOptions,
): GraphQLFormattedError {
  const original = thrown instanceof GraphQLError ? (thrown.originalError ?? thrown) : thrown;
  const code = codeOf(formatted, thrown);
  if (code === null) return masked(formatted, original, options);
  const text = redact(formatted.message, code);
  const whole = options.revealSchema ? withHint(text, options) : withoutUnsentNames(text, thrown);
  const message = whole.length > 500 ? `${whole.slice(0, 500)}…` : whole;
  const tokens = TOO_MANY_TOKENS.exec(formatted.message)?.[1];
  const details = tokens
    ? { limit: Number(tokens) }
    : Object.fromEntries(Object.entries(formatted.extensions ?? {}).filter(([key]) => PUBLIC_KEYS.has(key)));
  return { ...locationOf(formatted), message, extensions: { code, ...details } };
}

/** Masks the first few errors; clients do not receive the others. */
export function maskAll(
  errors: readonly GraphQLError[],
  mask: (formatted: GraphQLFormattedError, thrown: unknown) => GraphQLFormattedError,
): GraphQLFormattedError[] {
  return errors.slice(0, MAX_ERRORS).map((error) => mask(error.toJSON(), error));
}

export function asGraphQLError(thrown: unknown): GraphQLError {
  return thrown instanceof GraphQLError ? thrown : new GraphQLError("", { originalError: thrown as Error });
}

function codeOf(formatted: GraphQLFormattedError, thrown: unknown): ErrorCode | null {
  const code = formatted.extensions?.["code"];
  const inner = thrown instanceof GraphQLError ? thrown.originalError : null;
  // Apollo replaces the code of a validation rule. Our code is more precise.
  if (inner instanceof RequestError) return inner.extensions["code"] as ErrorCode;
  if (TOO_MANY_TOKENS.test(formatted.message)) return "LIMIT_EXCEEDED";
  if (typeof code === "string" && code !== "INTERNAL_SERVER_ERROR" && ERROR_CODES.includes(code as ErrorCode))
    return code as ErrorCode;
  if (code === "PERSISTED_QUERY_NOT_FOUND" || code === "PERSISTED_QUERY_NOT_SUPPORTED") return "BAD_REQUEST";
  // graphql-js throws a GraphQLError without an original error for invalid variables and documents.
  if (!(thrown instanceof GraphQLError) || (inner && !(inner instanceof GraphQLError))) return null;
  if (/^(Must provide an? operation|Unknown operation|Unable to identify operation)/.test(thrown.message))
    return "OPERATION_RESOLUTION_FAILURE";
  return /^(Variable "\$|Argument "|Too many errors processing variables)/.test(thrown.message)
    ? "BAD_USER_INPUT"
    : null;
}

function masked(formatted: GraphQLFormattedError, original: unknown, options: MaskOptions): GraphQLFormattedError {
  const errorId = uuidv4();
  options.log(original, errorId);
  if (isTemporary(original)) {
    const message = UNAVAILABLE_MESSAGE;
    const extensions = { code: "UNAVAILABLE", errorId, retryAfterSeconds: retryAfterSeconds() };
    return { ...locationOf(formatted), message, extensions };
  }
  const message = `Something went wrong on the server. Report the id ${errorId} to the secretariat.`;
  return { ...locationOf(formatted), message, extensions: { code: "INTERNAL_SERVER_ERROR", errorId } };
}

/** Removes values, because they may be votes or access codes. */
function redact(message: string, code: ErrorCode): string {
  let text = message;
  if (code === "BAD_USER_INPUT" || code === "GRAPHQL_VALIDATION_FAILED") text = withoutValues(text);
  if (code === "GRAPHQL_PARSE_FAILED") text = text.replace(/((?:Block)?String|Int|Float) "[\s\S]*"/, "$1");
  return text;
}

/**
 * Removes suggestions, and replaces every name in quotation marks that is not in the client's document: graphql-js also
 * names fields that are missing, and types.
 */
function withoutUnsentNames(message: string, thrown: unknown): string {
  if (!(thrown instanceof GraphQLError) || thrown instanceof RequestError) return message;
  const sent = new Set(thrown.source?.body.match(/\w+/g));
  // These names come from the variables.
  const [, path = "", field = ""] = /(?: at "([^"]+)")?; Field "(\w+)" is not defined/.exec(message) ?? [];
  for (const word of `${path} ${field}`.match(/\w+/g) ?? []) sent.add(word);
  return message
    .replace(/ ?Did you mean [\s\S]*?\?/g, "")
    .replace(/"([^"]*)"/g, (quoted, text: string) =>
      (text.match(/\w+/g) ?? []).every((word) => sent.has(word)) ? quoted : "…",
    );
}

/** Messages of graphql-js about invalid values, and what clients get instead: no values and no suggestions. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/Value [\s\S]+ does not exist in ("\w+" enum)\.(?: Did you mean [^?]*\?)?$/, "The value does not exist in $1."],
  [/((?:Enum "\w+"|\b\w+) cannot represent)[\s\S]*$/, "$1 this value."],
  [/Expected value of type ("[^"]+"), found [\s\S]*$/, "Expected value of type $1."],
  [/(Field "\w+" of required type "[^"]+" was not provided\.)$/, "$1"],
  [/(Field "\w+" is not defined by type "\w+"\.(?: Did you mean [^?]*\?)?)$/, "$1"],
  [/(Expected (?:non-nullable )?type "[^"]+" (?:not to be null|to be an object)\.)$/, "$1"],
  [/(Expected type "[^"]+")\. [\s\S]*$/, "$1."],
];

/** Returns a message about an invalid value without the value itself. */
function withoutValues(message: string): string {
  const [, variable, rest] = /^(Variable "\$\w+" got invalid value )([\s\S]*)$/.exec(message) ?? [];
  const [, argument] = /^(Argument "\w+" has invalid value )/.exec(message) ?? [];
  if (argument) return `${argument.trim()}.`;
  for (const [reason, replacement] of REASONS) {
    const found = new RegExp(`^${variable ? "([\\s\\S]*); " : "()"}${reason.source}`).exec(rest ?? message);
    if (!found) continue;
    const [, before = "", ...parts] = found;
    const text = replacement.replace("$1", parts[0] ?? "");
    return variable ? `${variable.trim()}${/ at "[\w.[\]]+"$/.exec(before)?.[0] ?? ""}; ${text}` : text;
  }
  return variable ? `${variable.trim()}.` : message;
}

function locationOf(formatted: GraphQLFormattedError): Partial<GraphQLFormattedError> {
  return {
    ...(formatted.locations ? { locations: formatted.locations } : {}),
    ...(formatted.path ? { path: formatted.path } : {}),
  };
}
