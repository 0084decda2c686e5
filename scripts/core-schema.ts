import {
  assertValidSchema,
  buildASTSchema,
  type DefinitionNode,
  getNamedType,
  type GraphQLField,
  type GraphQLInterfaceType,
  type GraphQLNamedType,
  type GraphQLObjectType,
  type GraphQLSchema,
  isAbstractType,
  isInputObjectType,
  isInterfaceType,
  isLeafType,
  isObjectType,
  isTypeDefinitionNode,
  Kind,
  parse,
  printSchema,
  type TypeDefinitionNode,
} from "graphql";
import { CORE_FIELDS, CORE_ROOT_FIELDS } from "../src/server/core-list.js";
import { schemaText } from "../src/server/schema-order.js";

const INTRODUCTION = `The core of Rotunda's API: regions, round tables, agenda items, recommendations, comments and votes.

Exchange an access code for a token with \`signIn\`, and send it as \`Authorization: Bearer TOKEN\`. One subscription,
\`liveMyRoundTable\`, then keeps a screen current. Root fields stand in the order of use.

This is a part of the schema at /schema.graphql, with the same names and the same endpoint, /graphql. Descriptions can
name fields that only the full schema has. Later releases can add values to enums and members to unions.`;

const ROOTS = Object.keys(CORE_ROOT_FIELDS);

/** The names of the types of the core. Objects and interfaces have the names of the fields that they keep. */
type Core = Map<string, readonly string[]>;

/** Returns the part of the schema that src/server/core-list.ts names, as text. Throws if that is no valid schema. */
export function coreSchemaText(schema: GraphQLSchema): string {
  const core = findCore(schema);
  const types = parse(schemaText(schema)).definitions.filter(isTypeDefinitionNode);
  const byName = new Map(types.map((type) => [type.name.value, type]));
  const names = new Set([...ROOTS, ...byName.keys()].filter((name) => core.has(name)));
  const definitions = [...names].map((name) => trim(byName.get(name)!, core));
  const trimmed = buildASTSchema({ kind: Kind.DOCUMENT, definitions });
  trimmed.description = INTRODUCTION;
  assertValidSchema(trimmed);
  return `${printSchema(trimmed)}\n`;
}

/**
 * Follows the kept fields from the roots. A union or an interface that a field returns brings all its types along, so a
 * generated client knows each `__typename`.
 */
function findCore(schema: GraphQLSchema): Core {
  const core: Core = new Map();
  const visit = (type: GraphQLNamedType): void => {
    if (core.has(type.name)) return;
    const fields = isObjectType(type) || isInterfaceType(type) ? keptFields(type) : [];
    const names = fields.map(({ name }) => name);
    core.set(type.name, names);
    const values = isInputObjectType(type)
      ? Object.values(type.getFields())
      : fields.flatMap((field) => [field, ...field.args]);
    for (const value of values) visit(getNamedType(value.type));
    if (isAbstractType(type)) schema.getPossibleTypes(type).forEach(visit);
  };
  for (const root of ROOTS) visit(schema.getType(root)!);
  // No field returns these two, but fragments and caches need them.
  core.set("Node", ["id"]).set("DomainError", ["code", "message", "reason"]);
  const unreached = Object.keys(CORE_FIELDS).filter((name) => !core.has(name));
  if (unreached.length > 0) throw new Error(`No field of the core leads to ${unreached.join(", ")}.`);
  return core;
}

function keptFields(type: GraphQLObjectType | GraphQLInterfaceType): GraphQLField<unknown, unknown>[] {
  const fields = type.getFields();
  const listed = CORE_ROOT_FIELDS[type.name] ?? CORE_FIELDS[type.name]?.split(/\s+/);
  if (listed)
    return listed.map((name) => {
      if (!fields[name]) throw new Error(`The core lists ${type.name}.${name}, which does not exist.`);
      return fields[name];
    });
  const isWhole = /(Connection|Edge)$/.test(type.name);
  return Object.values(fields).filter((field) => {
    const target = getNamedType(field.type);
    return isWhole || isLeafType(target) || target.name in CORE_FIELDS;
  });
}

function trim(type: TypeDefinitionNode, core: Core): DefinitionNode {
  if (type.kind !== Kind.OBJECT_TYPE_DEFINITION && type.kind !== Kind.INTERFACE_TYPE_DEFINITION) return type;
  return {
    ...type,
    interfaces: type.interfaces!.filter(({ name }) => core.has(name.value)),
    fields: core.get(type.name.value)!.map((kept) => type.fields!.find(({ name }) => name.value === kept)!),
  };
}
