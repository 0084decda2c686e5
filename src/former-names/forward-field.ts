import {
  assertObjectType,
  defaultFieldResolver,
  getNullableType,
  type GraphQLField,
  type GraphQLObjectType,
  type GraphQLSchema,
  isNonNullType,
} from "graphql";
import { isShareableField } from "../platform/graphql/sharing.js";
import { fieldOf } from "./deprecation.js";

export type Field = GraphQLField<unknown, unknown>;

/**
 * Returns a field that runs the resolvers of `path`, such as `presentCount` or `tally.for`. These contain the policies and
 * the limits, so it shows nothing that they hide. It is shareable only if all of them are.
 */
export function forwardField(schema: GraphQLSchema, parent: GraphQLObjectType, path: string): Field {
  const [name, ...rest] = path.split(".") as [string, ...string[]];
  const field: Field = fieldOf(parent.getFields(), parent.name, name);
  const resolveField = field.resolve ?? defaultFieldResolver;
  const resolve: Field["resolve"] = (source, args, context, info) =>
    resolveField(source, args, context, { ...info, fieldName: name });
  const shareable = isShareableField(schema, parent, name);
  if (rest.length === 0) return { ...field, resolve, extensions: { ...field.extensions, shareable } };
  const inner = forwardField(schema, assertObjectType(getNullableType(field.type)), rest.join("."));
  return {
    ...field,
    type: isNonNullType(field.type) ? inner.type : getNullableType(inner.type),
    extensions: { ...field.extensions, shareable: shareable && inner.extensions["shareable"] },
    resolve: async (source, args, context, info) => {
      const value = await resolve(source, args, context, info);
      return value == null ? null : inner.resolve!(value, {}, context, info);
    },
  };
}
