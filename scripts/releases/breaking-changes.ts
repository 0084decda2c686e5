import { findBreakingChanges, type GraphQLSchema } from "graphql";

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
    ...removed("programs", "program"),
    ...removed("commands", "command"),
    ...newlyRequired.map((use) => `\`${use}\` has become required.`),
    ...removed("variables", "variable"),
    ...removed("routes", "route"),
  ];
}

/** Clients never see what a route calls its parameters. */
function withoutParameterNames(name: string): string {
  return name.replaceAll(/\{\w+\}/g, "{}");
}
