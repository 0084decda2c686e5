import {
  type DocumentNode,
  type GraphQLSchema,
  Kind,
  type OperationDefinitionNode,
  OperationTypeNode,
  visit,
} from "graphql";
import { Extensions } from "type-graphql";
import type { Context } from "../graphql/context.js";
import { DomainError } from "../graphql/domain-errors.js";
import type { Operation } from "./request-record.js";

/**
 * Marks a mutation whose sender is a secret. The log and the traces show neither the name of its operation, which a client
 * could derive from a vote, nor the code of its domain error, nor the client's trace id.
 */
export const confidential = Extensions({ isConfidential: true }) as MethodDecorator;

const MAX_NAME_LENGTH = 64;

const described = new WeakMap<OperationDefinitionNode, Operation>();

/** Describes an operation of a validated document. */
export function describeOperation(
  schema: GraphQLSchema,
  document: DocumentNode,
  definition: OperationDefinitionNode,
): Operation {
  let operation = described.get(definition);
  if (operation) return operation;
  const type = definition.operation;
  const isConfidential = type === OperationTypeNode.MUTATION && hasConfidentialField(schema, document);
  const name = definition.name ?? definition.selectionSet.selections.find((one) => one.kind === Kind.FIELD)?.name;
  operation = { type, name: isConfidential ? "(confidential)" : name?.value.slice(0, MAX_NAME_LENGTH), isConfidential };
  described.set(definition, operation);
  return operation;
}

function hasConfidentialField(schema: GraphQLSchema, document: DocumentNode): boolean {
  const mutations = schema.getMutationType()?.getFields() ?? {};
  let isFound = false;
  visit(document, {
    Field: ({ name }) => void (isFound ||= mutations[name.value]?.extensions["isConfidential"] === true),
  });
  return isFound;
}

/** Lets all mutations note the domain error that they return, whichever of its fields the client selects. */
export function recordDomainErrors(schema: GraphQLSchema): void {
  for (const field of Object.values(schema.getMutationType()!.getFields())) {
    const resolve = field.resolve!;
    field.resolve = async (source, args, context: Context, info) => {
      const result = await resolve(source, args, context, info);
      if (result instanceof DomainError) context.record?.noteDomainError(result.code);
      return result;
    };
  }
}
