import {
  assertObjectType,
  assertUnionType,
  getNamedType,
  GraphQLInputObjectType,
  GraphQLNonNull,
  GraphQLObjectType,
  type GraphQLSchema,
  GraphQLString,
  GraphQLUnionType,
} from "graphql";
import { Semaphore } from "../platform/kernel/semaphore.js";
import { type Field, forwardField } from "./forward-field.js";

const CURRENT = "the mutation `importConference` with `dryRun: true`";
/** How long a preview waits for the others of its operation, in milliseconds. */
const QUEUE_TIMEOUT_MS = 60_000;

/** Returns the query `previewConferenceImport`. It has no place in the table, because a mutation replaces it. */
export function previewQuery(schema: GraphQLSchema): Field {
  const mutation = forwardField(schema, schema.getMutationType()!, "importConference");
  const input = new GraphQLInputObjectType({
    name: "PreviewConferenceImportInput",
    description: "Deprecated: the input of `previewConferenceImport`.",
    fields: { file: { type: new GraphQLNonNull(GraphQLString), description: "The text of a conference file." } },
  });
  // The fields of a query run at the same time, and two dry runs of one series would wait for each other's locks.
  const queues = new WeakMap<object, Semaphore>();
  return {
    ...mutation,
    name: "previewConferenceImport",
    description: `The former name of ${CURRENT}.`,
    deprecationReason: `Use ${CURRENT}.`,
    type: new GraphQLNonNull(resultType(schema, assertUnionType(getNamedType(mutation.type)))),
    args: [{ ...mutation.args[0]!, type: new GraphQLNonNull(input), description: "The input of the query." }],
    resolve: (source, args: { input: { file: string } }, context, info) => {
      const queue = queues.get(context as object) ?? new Semaphore(1, QUEUE_TIMEOUT_MS);
      queues.set(context as object, queue);
      return queue.run(async () =>
        mutation.resolve!(source, { input: { ...args.input, dryRun: true } }, context, info),
      );
    },
  };
}

function resultType(schema: GraphQLSchema, current: GraphQLUnionType): GraphQLUnionType {
  const imported = assertObjectType(schema.getType("ImportConferenceSuccess"));
  const success = new GraphQLObjectType({
    name: "PreviewConferenceImportSuccess",
    description: "Deprecated: the result of a dry run, which is `ImportConferenceSuccess`.",
    fields: {
      preview: {
        type: new GraphQLNonNull(assertObjectType(schema.getType("ConferencePreview"))),
        description: "A summary of the conference that an import would create.",
        deprecationReason: "Use `ImportConferenceSuccess.preview`.",
        resolve: forwardField(schema, imported, "preview").resolve!,
      },
    },
  });
  return new GraphQLUnionType({
    name: "PreviewConferenceImportResult",
    description: "Deprecated: the result of `previewConferenceImport`.",
    types: current.getTypes().map((member) => (member === imported ? success : member)),
    resolveType: async (...values) => {
      const member = await current.resolveType!(...values);
      return member === imported.name ? success.name : member;
    },
  });
}
