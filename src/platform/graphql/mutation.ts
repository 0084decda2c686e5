import type { GraphQLScalarType } from "graphql";
import { Arg, type ClassType, createUnionType, Extensions, Field, Mutation } from "type-graphql";
import { Refusal } from "../kernel/refusal.js";
import { NotEntitled, NotFound, successType } from "./domain-errors.js";
import { guard, signedIn } from "./policy.js";

/** What a mutation returns: a union of its success type and all domain errors that it can return. */
export interface MutationResult {
  readonly union: object;
}

/** The fields of a success type: the type and the description of each. */
type SuccessFields = Readonly<
  Record<string, readonly [type: FieldType | readonly [FieldType], description: string, nullable?: "nullable"]>
>;
type FieldType = ClassType | GraphQLScalarType;

type ValuesOf<Fields extends SuccessFields> = {
  readonly [Name in keyof Fields]: ValueOf<Fields[Name][0]> | (Fields[Name][2] extends "nullable" ? null : never);
};
type ValueOf<Type> = Type extends readonly [infer Item]
  ? readonly ValueOf<Item>[]
  : Type extends StringConstructor | BooleanConstructor
    ? ReturnType<Type>
    : Type extends ClassType<infer Value>
      ? Value
      : Type extends GraphQLScalarType<infer Value, unknown>
        ? Value
        : never;

/**
 * Declares the result of a mutation and its success type. `errors`: the domain errors that it can return besides
 * `NotFound` and `NotEntitled`, or all of them in `only`. `success()` creates the value that the resolver returns.
 */
export function mutationResult<const Fields extends SuccessFields>(
  mutationName: string,
  description: string,
  fields: Fields,
  errors: readonly ClassType[] | { readonly only: readonly ClassType[] } = [],
): MutationResult & { success(values: ValuesOf<Fields>): object } {
  class Success {}
  for (const [name, [type, text, nullable]] of Object.entries(fields))
    Field(() => type as ClassType, { description: text, nullable: nullable !== undefined })(Success.prototype, name);
  successType(description, `${capitalize(mutationName)}Success`)(Success);
  const union = createUnionType({
    name: `${capitalize(mutationName)}Result`,
    description: `The result of ${mutationName}: its success type or a domain error.`,
    types: () => [Success, ...("only" in errors ? errors.only : [NotFound, NotEntitled, ...errors])],
  });
  return { union, success: (values) => Object.assign(new Success(), values) };
}

const capitalize = (name: string): string => `${name.charAt(0).toUpperCase()}${name.slice(1)}`;

/** Declares a method as a mutation for signed-in viewers. If it is refused, it returns the domain error. */
export function mutation(result: MutationResult, description: string): MethodDecorator {
  return (target, name, descriptor) => {
    guard(signedIn)(target, name, descriptor);
    Mutation(() => result.union as ClassType, { description })(target, name, descriptor);
    const method = descriptor.value as (...args: unknown[]) => Promise<object>;
    const wrapped = function (this: unknown, ...args: unknown[]): Promise<object> {
      return returnDomainErrors(() => method.apply(this, args));
    };
    descriptor.value = wrapped as NonNullable<typeof descriptor.value>;
  };
}

/** The last sentence in the description of a mutation with `@safeToRepeat`. Unlike a directive, introspection shows it. */
export const SAFE_TO_REPEAT = "Safe to repeat.";

/** Marks a mutation that needs no idempotency key: a repeat succeeds and changes nothing, and no step can reverse it. */
export const safeToRepeat = Extensions({ repeating: SAFE_TO_REPEAT }) as MethodDecorator;

/** Marks a mutation that cannot take an idempotency key. `reason` ends its description. */
export function notRepeatable(reason: string): MethodDecorator {
  return Extensions({ repeating: `Not repeatable: ${reason}.` }) as MethodDecorator;
}

/** The most common reason for `@notRepeatable`. */
export const NEW_SECRET = "each call makes a new secret, which the server does not store";

/** Runs a mutation and returns its success or its domain error. Other exceptions are not caught. */
export async function returnDomainErrors(work: () => Promise<object>): Promise<object> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof Refusal) return error.reason as object;
    throw error;
  }
}

/** The argument `input` of a mutation. */
export function input(type: ClassType): ParameterDecorator {
  return Arg("input", () => type, { description: "The input of the mutation." }) as ParameterDecorator;
}

export const KEY_DESCRIPTION =
  "Idempotency key of up to 100 characters. A retry with the same key and input returns the first result and changes nothing.";
