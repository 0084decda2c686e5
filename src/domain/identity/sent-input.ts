import { getNamedType, type GraphQLInputType, isInputObjectType } from "graphql";
import { canonicalJson, type Json } from "../../platform/kernel/json.js";

/**
 * Returns an input as the client sent it. Fields with their default are left out, because GraphQL also fills in those that
 * the client does not know. Hashes of the result are stored, so it must stay the same in every release.
 */
export function sentInput(value: unknown, type: GraphQLInputType): Json {
  if (value instanceof Date) return value.toISOString();
  if (Array.isArray(value)) return value.map((item) => sentInput(item, type));
  const named = getNamedType(type);
  if (value == null || !isInputObjectType(named)) return (value ?? null) as Json;
  const sent: Record<string, Json> = {};
  for (const field of Object.values(named.getFields())) {
    const given = (value as Record<string, unknown>)[field.name];
    if (given === undefined) continue;
    const own = sentInput(given, field.type);
    const isDefault =
      field.defaultValue !== undefined &&
      canonicalJson(own) === canonicalJson(sentInput(field.defaultValue, field.type));
    if (!isDefault) sent[field.name] = own;
  }
  return sent;
}
