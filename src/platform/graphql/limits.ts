import { maxAliasesRule } from "@escape.tech/graphql-armor-max-aliases";
import { maxDepthRule } from "@escape.tech/graphql-armor-max-depth";
import { maxDirectivesRule } from "@escape.tech/graphql-armor-max-directives";
import {
  type ASTVisitor,
  type DocumentNode,
  GraphQLError,
  type GraphQLSchema,
  NoSchemaIntrospectionCustomRule,
  parse,
  specifiedRules,
  validate,
  type ValidationContext,
  type ValidationRule,
} from "graphql";
import { type ErrorCode, MAX_ERRORS, RequestError } from "./errors.js";

/**
 * The limits of one operation, for HTTP and WebSocket. The operations of the contract need at most two thirds of them.
 */
export const LIMITS = {
  /** The size of an HTTP body or a WebSocket message before signing in, and that of a subscription, in bytes. */
  payloadBytes: 64 * 1024,
  /**
   * The same after signing in. It holds the longest text in Arabic, also from a client that escapes each character with six
   * bytes, and also a translation together with the one that it replaces.
   */
  signedInPayloadBytes: 2 * 1024 * 1024,
  tokens: 1_000,
  depth: 12,
  aliases: 10,
  directives: 5,
  /** How many rows an operation or event may load. They are counted while they are loaded (row-budget.ts). */
  rows: 10_000,
  /** How many objects of a type with `@smallRows` count as one row. */
  smallRows: 20,
  validationErrors: MAX_ERRORS,
  coercionErrors: 5,
  pageSize: 100,
  /** How many operations of one person run at the same time. Others wait. */
  parallelOperations: 4,
  /** The same for each address before signing in. A whole conference may share one address. */
  parallelOperationsPerAddress: 8,
} as const;

type Visited = ValidationContext & { reportError(error: GraphQLError): void };

/** Options for the graphql-armor rules: they report an error with our code instead of throwing an exception. */
function reporting(
  what: string,
  limit: number,
): { propagateOnRejection: false; onReject: ((context: unknown, error: GraphQLError) => void)[] } {
  const message = `This operation is too large: ${what}. The limit is ${limit}. Split it into several operations.`;
  return {
    propagateOnRejection: false,
    onReject: [(context) => (context as Visited).reportError(new RequestError("LIMIT_EXCEEDED", message, { limit }))],
  };
}

/** Allows only one sign-in field per operation, so that aliases cannot be used to try many access codes at once. */
function onceRule(context: ValidationContext): ASTVisitor {
  let seen = 0;
  return {
    Field: (node) => {
      if (context.getFieldDef()?.extensions["oncePerOperation"] !== true) return;
      seen += 1;
      if (seen === 2) {
        const message = `An operation may contain only one sign-in field; ${node.name.value} is the second.`;
        context.reportError(new RequestError("LIMIT_EXCEEDED", message, { limit: 1 }));
      }
    },
  };
}

/** The validation rules that HTTP and WebSocket use in addition to those of GraphQL. */
export function limitRules(introspection: boolean): ValidationRule[] {
  const armor = [
    maxDepthRule({ n: LIMITS.depth, flattenFragments: true, ...reporting("it is nested too deeply", LIMITS.depth) }),
    maxAliasesRule({ n: LIMITS.aliases, allowList: [], ...reporting("too many aliases", LIMITS.aliases) }),
    maxDirectivesRule({ n: LIMITS.directives, ...reporting("too many directives", LIMITS.directives) }),
  ] as unknown as ValidationRule[];
  return [...armor, onceRule, ...(introspection ? [] : [NoSchemaIntrospectionCustomRule])];
}

type ReadDocument = { document: DocumentNode; text: string } | { errors: readonly GraphQLError[] };

/** How many parsed documents are cached. Many sockets send the same documents. */
const MAX_DOCUMENTS = 200;
const documents = new WeakMap<GraphQLSchema, Map<string, ReadDocument>>();

/** Parses and validates a document for WebSockets and event streams, which do not use Apollo. The error codes are those of Apollo. */
export function readDocument(schema: GraphQLSchema, query: string, introspection: boolean): ReadDocument {
  let known = documents.get(schema);
  if (!known) documents.set(schema, (known = new Map()));
  const cached = known.get(query);
  const read = cached ?? parseAndValidate(schema, query, introspection);
  if ("errors" in read || query.length > LIMITS.payloadBytes) return read;
  // Removes the least recently used document.
  if (cached) known.delete(query);
  else if (known.size >= MAX_DOCUMENTS) known.delete(known.keys().next().value!);
  known.set(query, read);
  return read;
}

function parseAndValidate(schema: GraphQLSchema, query: string, introspection: boolean): ReadDocument {
  let document: DocumentNode;
  try {
    document = parse(query, { maxTokens: LIMITS.tokens });
  } catch (error) {
    if (!(error instanceof GraphQLError)) throw error;
    return { errors: [coded(error, "GRAPHQL_PARSE_FAILED")] };
  }
  const rules = [...specifiedRules, ...limitRules(introspection)];
  const errors = validate(schema, document, rules, { maxErrors: LIMITS.validationErrors }).slice(
    0,
    LIMITS.validationErrors,
  );
  return errors.length > 0
    ? { errors: errors.map((error) => coded(error, "GRAPHQL_VALIDATION_FAILED")) }
    : { document, text: query };
}

function coded(error: GraphQLError, code: ErrorCode): GraphQLError {
  if (error.extensions["code"] === undefined) error.extensions["code"] = code;
  return error;
}
