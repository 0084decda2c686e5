import { createHash } from "node:crypto";
import {
  type DocumentNode,
  getOperationAST,
  type GraphQLCompositeType,
  type GraphQLObjectType,
  type GraphQLSchema,
  isAbstractType,
  Kind,
  TypeInfo,
  visit,
  visitWithTypeInfo,
} from "graphql";
import { Extensions, getMetadataStorage } from "type-graphql";
import { canonicalJson } from "../kernel/json.js";

/** The argument of a subscription with the cursor. Members of a cohort may differ only in its value. */
export const CURSOR_ARGUMENT = "after";

/** Thrown when a field reads data of the viewer although the execution is shared by several viewers. */
export class NotShareable extends Error {}

/**
 * Marks a field, or all own fields of a type, as equal for all viewers with the same attributes. One execution can then
 * serve them all. Nothing is shareable by default, and each field resolver needs its own mark.
 */
export const shareable: MethodDecorator & PropertyDecorator & ClassDecorator = Extensions({
  shareable: true,
}) as MethodDecorator & PropertyDecorator & ClassDecorator;

/** How far subscriptions with this document can share executions. */
export interface DocumentSharing {
  readonly isShareable: boolean;
  /** Identifies the document and the operation. */
  readonly key: string;
  /** The variable that is used only for the cursor. It may differ within a cohort. Null if there is none. */
  readonly cursorVariable: string | null;
}

/** Analyses the document of a subscription. It is shareable only if all its fields are marked as shareable. */
export function sharingOf(
  schema: GraphQLSchema,
  document: DocumentNode,
  operationName?: string | null,
): DocumentSharing {
  const types = new TypeInfo(schema);
  let isShareable = true;
  visit(
    document,
    visitWithTypeInfo(types, {
      Field: (node) => {
        const parent = types.getParentType();
        if (!parent || !isShareableField(schema, parent, node.name.value)) isShareable = false;
      },
    }),
  );
  const source = document.loc?.source.body ?? "";
  const key = createHash("sha256")
    .update(`${operationName ?? ""}\0${source}`)
    .digest("base64url");
  return { isShareable, key, cursorVariable: cursorVariableOf(document, operationName) };
}

/** Returns all other variables as canonical JSON. They must be equal within a cohort. */
export function variablesKey(variables: Readonly<Record<string, unknown>>, cursorVariable: string | null): string {
  const others = Object.entries(variables).filter(([name, value]) => name !== cursorVariable && value !== undefined);
  return canonicalJson(Object.fromEntries(others) as never);
}

/** Returns whether a field is marked as shareable in all object types that the parent type stands for. */
export function isShareableField(schema: GraphQLSchema, parent: GraphQLCompositeType, fieldName: string): boolean {
  return fieldName === "__typename" || objectTypesOf(schema, parent).every((type) => isMarked(type, fieldName));
}

/** Returns the object types that a type stands for. A field of an interface must be shareable in all of them. */
function objectTypesOf(schema: GraphQLSchema, type: GraphQLCompositeType): readonly GraphQLObjectType[] {
  return isAbstractType(type) ? schema.getPossibleTypes(type) : [type];
}

function isMarked(type: GraphQLObjectType, fieldName: string): boolean {
  const field = type.getFields()[fieldName];
  const ownMark = field?.extensions["shareable"];
  if (typeof ownMark === "boolean") return ownMark;
  return type.extensions["shareable"] === true && field !== undefined && !isAddedByResolver(type.name, fieldName);
}

/** Returns whether a resolver outside of the type's class adds the field. The mark of the type does not apply to it. */
function isAddedByResolver(typeName: string, fieldName: string): boolean {
  const { fieldResolvers, objectTypes } = getMetadataStorage();
  return fieldResolvers.some((field) => {
    if (field.kind !== "external" || field.schemaName !== fieldName) return false;
    const target = field.getObjectType?.();
    return objectTypes.some((type) => type.name === typeName && type.target === target);
  });
}

function cursorVariableOf(document: DocumentNode, operationName?: string | null): string | null {
  const [root] = getOperationAST(document, operationName)?.selectionSet.selections ?? [];
  if (root?.kind !== Kind.FIELD) return null;
  const value = root.arguments?.find((argument) => argument.name.value === CURSOR_ARGUMENT)?.value;
  if (value?.kind !== Kind.VARIABLE) return null;
  const name = value.name.value;
  let uses = 0;
  visit(document, {
    Variable: (node, _key, parent) => {
      const isDefinition = parent !== undefined && "kind" in parent && parent.kind === Kind.VARIABLE_DEFINITION;
      if (node.name.value === name && !isDefinition) uses += 1;
    },
  });
  return uses === 1 ? name : null;
}
