import {
  type GraphQLSchema,
  isInterfaceType,
  isIntrospectionType,
  isObjectType,
  lexicographicSortSchema,
  printSchema,
} from "graphql";
import { CORE_ROOT_FIELDS } from "./core-list.js";

/**
 * Puts the core's operations first, and all other output fields in alphabetical order, for explorers and completion.
 * Inputs, arguments and enums keep their declared order: resolvers receive the keys of an input in that order, and it
 * decides which of several invalid values an error names.
 */
export function sortFields(schema: GraphQLSchema): GraphQLSchema {
  for (const type of Object.values(schema.getTypeMap())) {
    if (isIntrospectionType(type) || !(isObjectType(type) || isInterfaceType(type))) continue;
    const fields = type.getFields();
    const first = CORE_ROOT_FIELDS[type.name] ?? [];
    for (const name of new Set([...first, ...Object.keys(fields).sort(alphabetically)])) {
      const field = fields[name];
      if (!field) throw new Error(`The core lists ${type.name}.${name}, which does not exist.`);
      // An object lists its keys in the order in which they were added.
      delete fields[name];
      fields[name] = field;
    }
  }
  return schema;
}

/** Returns the schema as text. Here types, inputs, arguments and enums are sorted too, so that changes are easy to read. */
export function schemaText(schema: GraphQLSchema): string {
  return `${printSchema(sortFields(lexicographicSortSchema(schema)))}\n`;
}

const alphabetically = new Intl.Collator("en").compare;
