import {
  getNamedType,
  getNullableType,
  type GraphQLInputType,
  type GraphQLOutputType,
  isCompositeType,
  isEnumType,
  isInputObjectType,
  isInterfaceType,
  isLeafType,
  isListType,
  isNonNullType,
  isObjectType,
  isUnionType,
} from "graphql";
import { minimalOperation, type RootField, SOME_UUID, someValue } from "./published-schema.js";

const NUL = "\u0000";
const OTHER_TYPES = [null, true, 5, 1e308, [], { constructor: 1 }];
const HOSTILE_TEXTS = [
  "",
  " ",
  `a${NUL}b`,
  "a\ud800b",
  "\udc00",
  "a\u202eb",
  "\u202dx",
  "a\u0007b",
  "\u007f",
  "x".repeat(30_000),
  "' OR 1=1--",
  '"; DROP TABLE vote; --',
  "${7*7}{{7*7}}",
  "__proto__",
  "<script>alert(1)</script>",
  "أفريقيا 🇿🇲 e\u0301",
  "\ufeff",
];
const HOSTILE_IDS = [
  "",
  "garbage",
  "1e308",
  SOME_UUID,
  SOME_UUID.toUpperCase(),
  `${SOME_UUID}${NUL}`,
  SOME_UUID.replaceAll("-", ""),
  "\ud800",
  NUL,
  "' OR 1=1--",
  "x".repeat(10_000),
  "__proto__",
  "00000000-0000-0000-0000-000000000000",
];
const HOSTILE_TIMES = [
  "",
  "garbage",
  "2020-01-01T00:00:00Z",
  "9999-12-31T23:59:59.999Z",
  "+275760-09-13T00:00:00.000Z",
  "0000-01-01T00:00:00Z",
  "2024-02-30T00:00:00Z",
  "2030-01-01",
  "2030-01-01T24:00:01Z",
  "2030-01-01T00:00:00+99:99",
  NUL,
  "\ud800",
  "infinity",
];

/** Returns values that a careless or hostile client may send for a type. Few of them fit it. */
export function hostileValues(type: GraphQLInputType, otherIds: readonly string[] = []): unknown[] {
  const nullableType = getNullableType(type);
  if (isListType(nullableType))
    return [...OTHER_TYPES, ...hostileValues(nullableType.ofType, otherIds).map((value) => [value])];
  if (isInputObjectType(nullableType)) return [...OTHER_TYPES, "text"];
  if (isEnumType(nullableType))
    return [...OTHER_TYPES, "", "GARBAGE", nullableType.getValues()[0]!.name.toLowerCase(), "__proto__", NUL, "\ud800"];
  switch (String(nullableType)) {
    case "ID":
      return [...OTHER_TYPES, ...HOSTILE_IDS, ...otherIds];
    case "Int":
      return [...OTHER_TYPES, 0, -1, 101, 2 ** 31 - 1, 2 ** 31, -(2 ** 31), Number.MAX_SAFE_INTEGER, "5", "", NUL];
    case "Boolean":
      return [...OTHER_TYPES, 0, 1, "true", ""];
    case "DateTime":
      return [...OTHER_TYPES, ...HOSTILE_TIMES];
    default:
      return [...OTHER_TYPES, ...HOSTILE_TEXTS];
  }
}

/**
 * Returns a selection of all leaf fields. For the result of a mutation, it also selects the domain error and the ids of
 * objects.
 */
export function selectionOf(type: GraphQLOutputType): string {
  const named = getNamedType(type);
  if (!isCompositeType(named)) return "";
  if (isInterfaceType(named)) return "{ __typename }";
  const members = isUnionType(named) ? named.getTypes() : [named];
  const parts = members
    .filter((member) => !member.getInterfaces().some((one) => one.name === "DomainError"))
    .map((member) => `... on ${member.name} { ${fieldsOf(member)} }`);
  return `{ __typename ${isUnionType(named) ? "... on DomainError { code message }" : ""} ${parts.join(" ")} }`;

  function fieldsOf(member: (typeof members)[number]): string {
    const fields = Object.values(member.getFields()).filter((field) =>
      field.args.every((one) => !isNonNullType(one.type) || one.defaultValue !== undefined),
    );
    const names = fields.map((field) => {
      const inner = getNamedType(field.type);
      if (isLeafType(inner)) return field.name;
      return isObjectType(inner) && "id" in inner.getFields() ? `${field.name} { id }` : "";
    });
    return names.join(" ").trim() || "__typename";
  }
}

export interface Operation {
  readonly query: string;
  readonly variables: Record<string, unknown>;
}

/** Returns an operation on a root field with all required arguments and the selection above. */
export function operationFor(root: RootField, valuesByName: Readonly<Record<string, unknown>>): Operation {
  const { query, variables } = minimalOperation(root, valuesByName);
  return { query: query.replace("{ __typename }", selectionOf(root.field.type)), variables };
}

/**
 * An operation with one unusual value. `path` is the argument or input field, `type` is its type. An undefined value is
 * left out.
 */
export interface HostileOperation extends Operation {
  readonly path: string;
  readonly type: GraphQLInputType;
  readonly value: unknown;
}

/** Returns the same operation with each hostile value, for every argument and every field of an input. */
export function* hostileOperations(
  root: RootField,
  valuesByName: Readonly<Record<string, unknown>>,
  otherIds: readonly string[],
): Generator<HostileOperation> {
  const { query, variables } = operationFor(root, valuesByName);
  for (const { name, type } of root.field.args) {
    const declared = query.includes(`$${name}:`) ? query : withArgument(query, root, name, String(type));
    const base = { ...variables, [name]: variables[name] ?? someValue(type, valuesByName, name) };
    for (const value of [...hostileValues(type, otherIds), undefined])
      yield { path: name, type, value, query: declared, variables: { ...base, [name]: value } };
    const input = getNullableType(type);
    if (!isInputObjectType(input)) continue;
    const whole = base[name] as Record<string, unknown>;
    for (const field of Object.values(input.getFields()))
      for (const value of [...hostileValues(field.type, otherIds), undefined])
        yield {
          path: `${name}.${field.name}`,
          type: field.type,
          value,
          query: declared,
          variables: { [name]: { ...whole, [field.name]: value } },
        };
    const value = { ...whole, isAdmin: true, delegationId: SOME_UUID };
    yield { path: `${name} with an extra field`, type, value, query: declared, variables: { [name]: value } };
  }
}

function withArgument(query: string, { name, kind }: RootField, argument: string, type: string): string {
  const declared = query.includes("($")
    ? query.replace("(", `($${argument}: ${type}, `)
    : query.replace(kind, `${kind} ($${argument}: ${type})`);
  const [head, body] = [declared.slice(0, declared.indexOf("{")), declared.slice(declared.indexOf("{"))];
  const passed = `${argument}: $${argument}`;
  return (
    head +
    (body.includes(`${name}(`)
      ? body.replace(`${name}(`, `${name}(${passed}, `)
      : body.replace(name, `${name}(${passed})`))
  );
}
