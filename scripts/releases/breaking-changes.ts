import { findBreakingChanges, type GraphQLArgument, type GraphQLInputField, type GraphQLSchema } from "graphql";
import { isInputObjectType, isNonNullType, isObjectType } from "graphql";

/** What programs and people can use besides the schema. releases/README.md describes the entries. */
export interface PublicInterface {
  readonly programs: readonly string[];
  readonly commands: readonly string[];
  /** The entries of `commands` without which their command does not run. */
  readonly required: readonly string[];
  readonly variables: readonly string[];
  readonly routes: readonly string[];
}

export interface Version {
  readonly schema: GraphQLSchema;
  readonly names: PublicInterface;
}

/** Returns a sentence for each change that would break a program that was written against `released`. */
export function breakingChanges(released: Version, current: Version): string[] {
  const removed = (kind: keyof PublicInterface, noun: string): string[] => {
    const present = new Set(current.names[kind].map(withoutParameterNames));
    const missing = released.names[kind].filter((name) => !present.has(withoutParameterNames(name)));
    return missing.map((name) => `The ${noun} \`${name}\` was removed.`);
  };
  const newlyRequired = current.names.required.filter(
    (use) => !released.names.required.includes(use) && released.names.commands.includes(use.replace(/ [-<].*/, "")),
  );
  return [
    ...findBreakingChanges(released.schema, current.schema).map(({ description }) => description),
    ...changedDefaults(released.schema, current.schema),
    ...removed("programs", "program"),
    ...removed("commands", "command"),
    ...newlyRequired.map((use) => `\`${use}\` has become required.`),
    ...removed("variables", "variable"),
    ...removed("routes", "route"),
  ];
}

/** graphql-js does not report these. A nullable value may lose its default, because its resolver can then apply it. */
function changedDefaults(released: GraphQLSchema, current: GraphQLSchema): string[] {
  const values = inputValuesOf(current);
  return [...inputValuesOf(released)].flatMap(([name, { defaultValue }]) => {
    const now = values.get(name);
    if (defaultValue === undefined || !now) return [];
    if (now.defaultValue === undefined) return isNonNullType(now.type) ? [`${name} has become required.`] : [];
    const [before, after] = [defaultValue, now.defaultValue].map((value) => JSON.stringify(value));
    return before === after ? [] : [`${name} changed its default from ${before} to ${after}.`];
  });
}

/** Returns all arguments and input fields by names such as `Ballot.files(locale:)` and `CastVoteInput.choice`. */
function inputValuesOf(schema: GraphQLSchema): Map<string, GraphQLArgument | GraphQLInputField> {
  const values = new Map<string, GraphQLArgument | GraphQLInputField>();
  for (const type of Object.values(schema.getTypeMap())) {
    if (isInputObjectType(type))
      for (const field of Object.values(type.getFields())) values.set(`${type.name}.${field.name}`, field);
    if (isObjectType(type))
      for (const { name, args } of Object.values(type.getFields()))
        for (const argument of args) values.set(`${type.name}.${name}(${argument.name}:)`, argument);
  }
  return values;
}

/** Clients never see what a route calls its parameters. */
function withoutParameterNames(name: string): string {
  return name.replaceAll(/\{\w+\}/g, "{}");
}
