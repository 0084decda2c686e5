/** Reads the schema of this clone. In the package, build.mjs replaces this file with the values that it exports. */
import { readFileSync } from "node:fs";
import { buildSchema, isAbstractType, isObjectType, isScalarType, isSpecifiedScalarType } from "graphql";

const schema = buildSchema(readFileSync(new URL("../../schema/schema.graphql", import.meta.url), "utf8"));
const types = Object.values(schema.getTypeMap()).filter(({ name }) => !name.startsWith("__"));
const roots = [schema.getQueryType(), schema.getMutationType(), schema.getSubscriptionType()];

export const possibleTypes = Object.fromEntries(
  types.filter(isAbstractType).map((type) => [type.name, schema.getPossibleTypes(type).map(({ name }) => name)]),
);

/** Events and results of mutations. Two of them in the same place are different objects, so one replaces the other. */
const results = new Set(types.filter(isAbstractType).flatMap(({ name }) => possibleTypes[name]));

export const typePolicies = Object.fromEntries(
  types
    .filter((type) => isObjectType(type) && !type.getFields().id && !roots.includes(type))
    .map(({ name }) => [name, { keyFields: false, merge: !results.has(name) }]),
);

/** JSON carries every scalar of this API as a string. */
export const scalars = Object.fromEntries(
  types.filter((type) => isScalarType(type) && !isSpecifiedScalarType(type)).map(({ name }) => [name, "string"]),
);
