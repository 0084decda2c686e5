import { type GraphQLSchema, isEnumType } from "graphql";

/** What an error may add to help a client, if it may reveal the schema. */
export interface HintSources {
  readonly schema: GraphQLSchema;
  /** For a field that does not exist, such as `Query.me`, the fields that are probably meant. */
  readonly likelyNames: Readonly<Record<string, readonly string[]>>;
}

/** A longer list would be cut off with its message. */
const MAX_LIST_LENGTH = 300;
const UNKNOWN_FIELD =
  /((?:Cannot query field|Field) "(\w+)" (?:on|is not defined by) type "(\w+)"\.)(?: Did you mean [^?]*\?)?$/;
const WRONG_ENUM_VALUE = /(?:does not exist in "(\w+)" enum|Enum "(\w+)" cannot represent this value)\.$/;

/** Adds the likely name of an unknown field, or the values of an enum, to a message from which sent values are removed. */
export function withHint(message: string, { schema, likelyNames }: HintSources): string {
  const [, missing, unrepresented] = WRONG_ENUM_VALUE.exec(message) ?? [];
  const type = schema.getType(missing ?? unrepresented ?? "");
  if (isEnumType(type)) {
    const values = type.getValues();
    const names = values.map(({ name }) => name).join(", ");
    if (names.length > MAX_LIST_LENGTH) return `${message} /reference/ lists its ${values.length} values.`;
    return `${message} Allowed values: ${names}.`;
  }
  return message.replace(UNKNOWN_FIELD, (whole, sentence: string, field: string, parent: string) => {
    const names = likelyNames[`${parent}.${field}`];
    return names ? `${sentence} Did you mean ${names.map((name) => `"${name}"`).join(" or ")}?` : whole;
  });
}
