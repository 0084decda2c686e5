import {
  getNamedType,
  getNullableType,
  type GraphQLField,
  type GraphQLInputType,
  type GraphQLObjectType,
  type GraphQLSchema,
  isCompositeType,
  isEnumType,
  isInputObjectType,
  isInterfaceType,
  isLeafType,
  isListType,
  isNonNullType,
  isObjectType,
  parse,
  TypeInfo,
  visit,
  visitWithTypeInfo,
} from "graphql";

declare const requireOnce: NodeJS.Require; // see test-environment.mjs

/**
 * The published schema. test/contract/schema.test.ts compares the file with the code, so API tests need not load the
 * code.
 */
export const { schema: publishedSchema } = requireOnce("./read-schema.mjs") as { readonly schema: GraphQLSchema };

export type RootKind = "query" | "mutation" | "subscription";

/** A field of Query, Mutation or Subscription. */
export interface RootField {
  readonly kind: RootKind;
  readonly name: string;
  readonly field: GraphQLField<unknown, unknown>;
}

/**
 * Returns every root field of the schema, so that tests include new fields automatically. Each kind is sorted by name, so
 * that lists and seeded choices do not depend on which operations the core has.
 */
export function rootFields(schema: GraphQLSchema = publishedSchema): RootField[] {
  const roots: [RootKind, GraphQLObjectType | null | undefined][] = [
    ["query", schema.getQueryType()],
    ["mutation", schema.getMutationType()],
    ["subscription", schema.getSubscriptionType()],
  ];
  return roots.flatMap(([kind, type]) =>
    Object.values(type?.getFields() ?? {})
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map((field) => ({ kind, name: field.name, field })),
  );
}

export const SOME_UUID = "0190a000-0000-7000-8000-00000000abcd";

/**
 * Returns a value that the type accepts, with required fields only. `valuesByName` contains the values of some fields
 * and arguments.
 */
export function someValue(
  type: GraphQLInputType,
  valuesByName: Readonly<Record<string, unknown>> = {},
  name = "",
): unknown {
  if (name in valuesByName) return valuesByName[name];
  const nullableType = getNullableType(type);
  if (isListType(nullableType)) return [];
  if (isInputObjectType(nullableType)) {
    const fields = Object.values(nullableType.getFields()).filter(
      (field) => isNonNullType(field.type) || field.name in valuesByName,
    );
    return Object.fromEntries(fields.map((field) => [field.name, someValue(field.type, valuesByName, field.name)]));
  }
  if (isEnumType(nullableType)) return nullableType.getValues()[0]!.name;
  switch (String(nullableType)) {
    case "ID":
      return SOME_UUID;
    case "Int":
      return 1;
    case "Boolean":
      return true;
    case "DateTime":
      return "2030-01-01T00:00:00.000Z";
    default:
      return "something";
  }
}

/** Returns a minimal valid operation on a root field, with variables for its required arguments. */
export function minimalOperation(
  { kind, field }: RootField,
  valuesByName: Readonly<Record<string, unknown>> = {},
): { query: string; variables: Record<string, unknown> } {
  const args = field.args.filter((one) => isNonNullType(one.type) && one.defaultValue === undefined);
  const declared = args.map((one) => `$${one.name}: ${String(one.type)}`).join(", ");
  const passed = args.map((one) => `${one.name}: $${one.name}`).join(", ");
  const selection = isCompositeType(getNamedType(field.type)) ? " { __typename }" : "";
  const query = `${kind}${declared && ` (${declared})`} { ${field.name}${passed && `(${passed})`}${selection} }`;
  return {
    query,
    variables: Object.fromEntries(args.map((one) => [one.name, someValue(one.type, valuesByName, one.name)])),
  };
}

/** Returns the names of the leaf fields that need no argument. */
export function leafFields(type: GraphQLObjectType): string[] {
  return fieldsWithoutArguments(type)
    .filter((field) => isLeafType(getNamedType(field.type)))
    .filter((field) => field.name !== "setUpFile") // the limit on rows lets an operation read it only once
    .map((field) => field.name);
}

/**
 * Returns every path through the schema from `type` to a repeated type, as selections with all leaf fields of each
 * step. `depth` limits the number of steps.
 */
export function everyPath(type: GraphQLObjectType, depth: number, visited: readonly string[] = []): string[] {
  const path = [...visited, type.name];
  const own = `__typename ${leafFields(type).join(" ")}`;
  const ways = fieldsWithoutArguments(type).flatMap((field) => {
    const next = getNamedType(field.type);
    if (!isObjectType(next) || depth <= 1) return [];
    const pageSize = field.args.some((one) => one.name === "first") ? "(first: 5)" : ""; // the server limits the rows of an operation
    if (path.includes(next.name))
      return [`${own} ${field.name}${pageSize} { __typename ${leafFields(next).join(" ")} }`];
    return everyPath(next, depth - 1, path).map((inner) => `${own} ${field.name}${pageSize} { ${inner} }`);
  });
  return ways.length > 0 ? ways : [own];
}

/**
 * Returns selections that together contain everything that can be reached from `type` in `depth` steps, along every
 * path without a repeated type. The edges and nodes of a connection do not count as steps. Each selection contains the
 * leaf fields of one object only, so that many selections fit into a document.
 */
export function everySelection(type: GraphQLObjectType, depth: number, visited: readonly string[] = []): string[] {
  const own = `__typename ${leafFields(type).join(" ")}`;
  if (visited.includes(type.name)) return [own];
  const further = fieldsWithoutArguments(type).flatMap((field) => {
    const next = getNamedType(field.type);
    const left = /(Connection|Edge)$/.test(next.name) ? depth : depth - 1;
    if (!isObjectType(next) || left === 0) return [];
    if (type.name.endsWith("Connection") && field.name === "nodes") return ["nodes { __typename }"]; // the same as edges
    const pageSize = field.args.some((one) => one.name === "first") ? "(first: 3)" : ""; // the server limits the rows of an operation
    return everySelection(next, left, [...visited, type.name]).map((inner) => `${field.name}${pageSize} { ${inner} }`);
  });
  return [own, ...further];
}

/** Returns every field of every object type that a query can reach, as "Type.field". */
export function reachableFields(): string[] {
  const types = new Set<GraphQLObjectType>([publishedSchema.getQueryType()!]);
  const fields: string[] = [];
  for (const type of types) {
    for (const field of Object.values(type.getFields())) {
      fields.push(`${type.name}.${field.name}`);
      const next = getNamedType(field.type);
      if (isObjectType(next)) types.add(next);
    }
  }
  return fields;
}

/** Returns the fields that documents select, as "Type.field". */
export function selectedFields(documents: readonly string[], schema: GraphQLSchema = publishedSchema): Set<string> {
  const selected = new Set<string>();
  const info = new TypeInfo(schema);
  const note = visitWithTypeInfo(info, {
    Field: (node) => void selected.add(`${info.getParentType()?.name}.${node.name.value}`),
  });
  for (const document of documents) visit(parse(document), note);
  return selected;
}

/** Returns a selection for each type that implements an interface: its leaf fields and those of the next step. */
export function everyImplementation(schema: GraphQLSchema, interfaceName: string): string[] {
  const type = schema.getType(interfaceName);
  if (!isInterfaceType(type)) throw new Error(`${interfaceName} is no interface`);
  return schema
    .getPossibleTypes(type)
    .flatMap((one) => everyPath(one, 2).map((selection) => `... on ${one.name} { ${selection} }`));
}

function fieldsWithoutArguments(type: GraphQLObjectType): GraphQLField<unknown, unknown>[] {
  return Object.values(type.getFields()).filter((field) =>
    field.args.every((one) => !isNonNullType(one.type) || one.defaultValue !== undefined),
  );
}
