import {
  getNamedType,
  getNullableType,
  type GraphQLField,
  type GraphQLInputObjectType,
  type GraphQLSchema,
} from "graphql";
import { assertInputObjectType, isRequiredInputField } from "graphql";
import { InvalidInput } from "../platform/graphql/domain-errors.js";
import { requireOneOf } from "../platform/graphql/input.js";
import { returnDomainErrors } from "../platform/graphql/mutation.js";
import { deprecation, fieldOf } from "./deprecation.js";
import { FORMER_INPUT_FIELDS } from "./table.js";

type Resolver = NonNullable<GraphQLField<unknown, unknown>["resolve"]>;
type Input = Readonly<Record<string, unknown>>;

/** An input field with two names. */
interface InputRename {
  readonly former: string;
  readonly current: string;
  /** Whether a client must send exactly one of both names. Otherwise the current name wins. */
  readonly isRequired?: boolean;
  /** GraphQL fills in this value of the current field, so it counts as not sent. */
  readonly defaultValue?: unknown;
}

/** Lets mutations accept the former names of input fields. Call it before the policies are added, so that these come first. */
export function acceptFormerInputFields(schema: GraphQLSchema): void {
  const mutations = Object.values(schema.getMutationType()!.getFields());
  for (const [typeName, renames] of Object.entries(FORMER_INPUT_FIELDS)) {
    const mutation = mutations.find(({ args }) => args.some(({ type }) => getNamedType(type).name === typeName));
    if (!mutation)
      throw new Error(`The table of former names lists ${typeName}, which is not the input of a mutation.`);
    const type = assertInputObjectType(schema.getType(typeName));
    for (const [former, current] of Object.entries(renames))
      mutation.resolve = withRenamedInput(mutation.resolve!, addInputField(type, former, current));
  }
}

function addInputField(type: GraphQLInputObjectType, former: string, current: string): InputRename {
  const field = fieldOf(type.getFields(), type.name, current);
  const isRequired = isRequiredInputField(field);
  const optional = getNullableType(field.type);
  type.getFields()[former] = {
    ...field,
    ...deprecation(current),
    name: former,
    type: optional,
    defaultValue: undefined,
  };
  if (isRequired) {
    field.type = optional;
    field.description = `${field.description} Required, unless the deprecated \`${former}\` is sent instead.`;
  }
  return { former, current, isRequired, defaultValue: field.defaultValue };
}

/** Returns a resolver that passes on the value of the former field under the current name. */
export function withRenamedInput(resolve: Resolver, rename: InputRename): Resolver {
  const { former, current, isRequired, defaultValue } = rename;
  const resolveRenamed: Resolver = async (source, args: { input: Input }, context, info) => {
    const { [former]: value, ...input } = args.input;
    const result = await resolve(source, { ...args, input: { ...input, [current]: value } }, context, info);
    // Clients find the place of a mistake by the name that they have sent.
    if (!(result instanceof InvalidInput) || result.field !== current) return result;
    return new InvalidInput(result.errorReason, former, result.message.replaceAll(current, former), result);
  };
  const resolveEither: Resolver = (source, args: { input: Input }, context, info) => {
    const usesFormer = args.input[former] != null && (args.input[current] ?? defaultValue) === defaultValue;
    return (usesFormer ? resolveRenamed : resolve)(source, args, context, info);
  };
  if (!isRequired) return resolveEither;
  return (source, args: { input: Input }, context, info) =>
    returnDomainErrors(async () => {
      requireOneOf({ [current]: args.input[current], [former]: args.input[former] });
      return (await resolveEither(source, args, context, info)) as object;
    });
}
