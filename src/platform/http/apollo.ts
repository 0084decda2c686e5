import { ApolloServer, type ApolloServerPlugin, type GraphQLRequest, HeaderMap } from "@apollo/server";
import {
  ApolloServerPluginCacheControlDisabled,
  ApolloServerPluginInlineTraceDisabled,
  ApolloServerPluginLandingPageDisabled,
  ApolloServerPluginSchemaReportingDisabled,
  ApolloServerPluginUsageReportingDisabled,
} from "@apollo/server/plugin/disabled";
import { type GraphQLFormattedError, type GraphQLSchema, OperationTypeNode } from "graphql";
import type { Context } from "../graphql/context.js";
import { RequestError } from "../graphql/errors.js";
import { limitRules, LIMITS } from "../graphql/limits.js";
import { wantsSnapshot } from "../graphql/snapshot.js";
import { describeOperation } from "../monitoring/operation.js";
import type { ReadResponse, SharedReads } from "./shared-reads.js";

export interface ApolloOptions {
  readonly schema: GraphQLSchema;
  readonly introspection: boolean;
  readonly mask: (formatted: GraphQLFormattedError, thrown: unknown) => GraphQLFormattedError;
  /** Null: every request is executed separately. */
  readonly sharedReads: SharedReads | null;
}

/**
 * Rejects subscriptions, answers queries by shared reads where possible, and starts a snapshot for other queries that
 * select a live cursor.
 */
const perOperation = ({ schema, sharedReads, mask }: ApolloOptions): ApolloServerPlugin<Context> => ({
  requestDidStart: async () => {
    let response: ReadResponse | null = null;
    return {
      didResolveOperation: async ({ document, operation, operationName, contextValue, queryHash, request }) => {
        if (operation) contextValue.record!.operation = describeOperation(schema, document, operation);
        if (operation?.operation === OperationTypeNode.SUBSCRIPTION) {
          throw new RequestError(
            "BAD_REQUEST",
            "Subscriptions need a WebSocket at the same address, with the protocol graphql-transport-ws, or the header Accept: text/event-stream.",
            { http: { status: 400 } },
          );
        }
        if (sharedReads && operation) {
          response = await sharedReads.respondTo({
            document,
            operation,
            queryHash,
            variables: request.variables ?? {},
            context: contextValue,
            acceptsGzip: acceptsGzip(request),
          });
        }
        if (!response && wantsSnapshot(document, operationName)) contextValue.useSnapshot();
      },
      responseForOperation: async ({ contextValue }) => {
        if (!response) return null;
        const http = { headers: new HeaderMap() };
        if ("body" in response) {
          contextValue.response.body = response.body;
          if (response.isCompressed) http.headers.set("content-encoding", "gzip");
          return { http, body: { kind: "single", singleResult: {} } };
        }
        const { data, errors } = response;
        const masked = errors && { errors: errors.map((error) => mask(error.toJSON(), error)) };
        return { http, body: { kind: "single", singleResult: { data: data ?? null, ...masked } } };
      },
      willSendResponse: async ({ contextValue, response: { body } }) => {
        await contextValue.release();
        if (body.kind === "single" && body.singleResult.errors) {
          body.singleResult.errors = body.singleResult.errors.slice(0, LIMITS.validationErrors);
          contextValue.record!.noteErrors(body.singleResult.errors);
        }
      },
    };
  },
});

function acceptsGzip({ http }: GraphQLRequest): boolean {
  return /\bgzip\b(?!;q=0(\.0*)?(,|$))/.test(http?.headers.get("accept-encoding") ?? "");
}

/**
 * Starts the Apollo server that the HTTP request handler uses. Reporting is switched off, and so is cache control,
 * which would slow down every field.
 */
export async function startApollo(options: ApolloOptions): Promise<ApolloServer<Context>> {
  const { schema, introspection, mask } = options;
  const apollo = new ApolloServer<Context>({
    schema,
    introspection: true, // limitRules switches it off, for HTTP and WebSocket alike
    // Browsers send none of these headers to another origin without a preflight.
    csrfPrevention: { requestHeaders: ["authorization", "apollo-require-preflight", "x-apollo-operation-name"] },
    allowBatchedHttpRequests: false,
    persistedQueries: false,
    stopOnTerminationSignals: false,
    includeStacktraceInErrorResponses: false,
    hideSchemaDetailsFromClientErrors: !introspection,
    parseOptions: { maxTokens: LIMITS.tokens },
    validationRules: limitRules(introspection),
    validationOptions: { maxErrors: LIMITS.validationErrors },
    executionOptions: { maxCoercionErrors: LIMITS.coercionErrors },
    formatError: mask,
    plugins: [
      perOperation(options),
      ApolloServerPluginCacheControlDisabled(),
      ApolloServerPluginInlineTraceDisabled(),
      ApolloServerPluginLandingPageDisabled(),
      ApolloServerPluginSchemaReportingDisabled(),
      ApolloServerPluginUsageReportingDisabled(),
    ],
  });
  await apollo.start();
  return apollo;
}
