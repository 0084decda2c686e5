/** Reads the schema of this clone. In the package, build.mjs replaces this file with the values that it exports. */
import { readFileSync } from "node:fs";
import {
  buildSchema,
  getNamedType,
  getNullableType,
  isAbstractType,
  isLeafType,
  isListType,
  isObjectType,
  isScalarType,
  isSpecifiedScalarType,
} from "graphql";

const schema = buildSchema(readFileSync(new URL("../../schema/schema.graphql", import.meta.url), "utf8"));
const types = Object.values(schema.getTypeMap()).filter(({ name }) => !name.startsWith("__"));
const roots = [schema.getQueryType(), schema.getMutationType(), schema.getSubscriptionType()];

export const possibleTypes = Object.fromEntries(
  types.filter(isAbstractType).map((type) => [type.name, schema.getPossibleTypes(type).map(({ name }) => name)]),
);

/** Events and results of mutations. Two of them in the same place are different objects, so one replaces the other. */
const results = new Set(types.filter(isAbstractType).flatMap(({ name }) => possibleTypes[name]));

export const typePolicies = Object.fromEntries(
  types.filter(isObjectType).flatMap((type) => {
    const isEmbedded = !type.getFields().id && !roots.includes(type);
    const replaced = Object.values(type.getFields()).filter(isReplaced);
    const policy = {
      ...(isEmbedded && { keyFields: false, merge: !results.has(type.name) }),
      ...(replaced.length > 0 && { fields: Object.fromEntries(replaced.map(({ name }) => [name, { merge: false }])) }),
    };
    return Object.keys(policy).length > 0 ? [[type.name, policy]] : [];
  }),
);

/** The server sends a list whole, so it replaces the cached one. Unless it is told so, Apollo Client warns when one shrinks. */
function isReplaced({ type }) {
  return isListType(getNullableType(type)) && !isLeafType(getNamedType(type));
}

/** JSON carries every scalar of this API as a string. */
export const scalars = Object.fromEntries(
  types.filter((type) => isScalarType(type) && !isSpecifiedScalarType(type)).map(({ name }) => [name, "string"]),
);
