/** What the log shows of an error. */
export interface LoggableError {
  readonly type: string;
  readonly message: string;
  readonly stack?: string;
  readonly cause?: LoggableError;
  readonly aggregateErrors?: readonly LoggableError[];
  readonly [field: string]: unknown;
}

/**
 * These say what failed and where. All others are left out, because libraries attach data to their errors: the arguments of a
 * Redis command, the parameters of a statement, a row, or a whole connection with its password.
 */
const FIELDS = [
  ...["code", "errno", "syscall", "address", "hostname", "port"], // of Node
  ...["severity", "schema", "table", "column", "constraint", "routine", "query"], // of PostgreSQL and TypeORM
];

/** Messages that quote values, by the type, the name or the code of their error, and the part with the values. */
const QUOTED_VALUES: readonly (readonly [kind: RegExp, values: RegExp])[] = [
  [/^22...$/, /["«»].*["«»]/s], // the data exceptions of PostgreSQL, in any language
  [/^ReplyError$/, /(?<=with args beginning with: ).*/s], // Redis
  [/^EntityNotFoundError$/, /(?<=matching: ).*/s], // TypeORM
  [/^SyntaxError$/, /^.*(?= is not valid JSON)/s],
  [/^ERR_(INVALID_ARG_|OUT_OF_RANGE)/, /(?<=Received ).*/s], // Node
  [/^GraphQLError$/, /(?<=cannot represent ).*/s],
];

/** Causes can form a circle. */
const MAXIMUM_DEPTH = 4;
const MAXIMUM_ERRORS = 10;

/** Returns a description of anything that was thrown, without passwords, votes or texts. Does not change the error. */
export function loggableError(thrown: unknown, depth = 0): LoggableError {
  if (typeof thrown !== "object" || thrown === null) return { type: typeof thrown, message: String(thrown) };
  const error = thrown as Record<string, unknown>;
  const { stack, errors, command } = error;
  const type = (thrown.constructor as { name: string } | undefined)?.name ?? "Object";
  const original = typeof error["message"] === "string" ? error["message"] : "";
  const kinds = [type, String(error["name"]), String(error["code"])];
  const message = QUOTED_VALUES.filter(([kind]) => kinds.some((name) => kind.test(name))).reduce(
    (text, [, values]) => text.replace(values, "…"),
    original,
  );
  const fields = FIELDS.filter((name) => ["string", "number"].includes(typeof error[name]));
  const commandName = (command as { name?: unknown } | null | undefined)?.name;
  const cause = error["cause"] ?? error["originalError"];
  const hasRoom = depth < MAXIMUM_DEPTH;
  const inner = (one: unknown): LoggableError => loggableError(one, depth + 1);
  return {
    type,
    message,
    ...(typeof stack === "string" && { stack: [`${type}: ${message}`, ...framesOf(stack, original)].join("\n") }),
    ...Object.fromEntries(fields.map((name) => [name, error[name]])),
    ...(typeof commandName === "string" && { command: commandName }),
    ...(hasRoom && cause != null && { cause: inner(cause) }),
    ...(hasRoom && Array.isArray(errors) && { aggregateErrors: errors.slice(0, MAXIMUM_ERRORS).map(inner) }),
  };
}

/** A stack begins with the message, whose lines can look like frames. */
function framesOf(stack: string, message: string): string[] {
  return stack.replace(message, "").match(/^ +at .*$/gm) ?? [];
}
