import {
  assertInputObjectType,
  assertObjectType,
  assertUnionType,
  getNamedType,
  type GraphQLField,
  type GraphQLInputObjectType,
  type GraphQLObjectType,
  type GraphQLSchema,
  GraphQLString,
} from "graphql";
import type { Context } from "../../platform/graphql/context.js";
import { DomainError, IdempotencyConflict, InvalidInput } from "../../platform/graphql/domain-errors.js";
import { requireIdempotencyKey } from "../../platform/graphql/input.js";
import { KEY_DESCRIPTION, returnDomainErrors } from "../../platform/graphql/mutation.js";
import type { ModuleDeclarations } from "../domain-module.js";
import { sentInput } from "../identity/sent-input.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { RepeatedSuccess, ResultFormat } from "./result-format.js";
import { UsedKeyService } from "./used-key.service.js";

type Mutation = GraphQLField<
  unknown,
  Context,
  { readonly input: { readonly idempotencyKey?: string | null; readonly dryRun?: boolean } }
>;

/**
 * Gives each mutation an `idempotencyKey`, unless it has its own, as votes do, or is marked with `@safeToRepeat` or
 * `@notRepeatable`. Throws if the result of such a mutation cannot be repeated. Call it before the policies are added, so
 * that they also guard a repeated request.
 */
export function addIdempotencyKeys(schema: GraphQLSchema, modules: readonly ModuleDeclarations[]): void {
  for (const mutation of Object.values<Mutation>(schema.getMutationType()!.getFields())) {
    const mark = mutation.extensions["repeating"] as string | undefined;
    if (mark) {
      mutation.description = `${mutation.description} ${mark}`;
      continue;
    }
    const input = assertInputObjectType(getNamedType(mutation.args[0]?.type));
    if ("idempotencyKey" in input.getFields()) continue;
    input.getFields()["idempotencyKey"] = {
      name: "idempotencyKey",
      description: KEY_DESCRIPTION,
      type: GraphQLString,
      defaultValue: undefined,
      deprecationReason: undefined,
      extensions: {},
      astNode: undefined,
    };
    resolveOnce(mutation, input, new ResultFormat(extendResult(schema, mutation), input, modules));
  }
}

/** Lets a mutation also return the errors of a key and a repeated success. Returns its success type. */
function extendResult(schema: GraphQLSchema, mutation: Mutation): GraphQLObjectType {
  const union = assertUnionType(getNamedType(mutation.type));
  const members = union.getTypes() as GraphQLObjectType[];
  for (const name of ["InvalidInput", "IdempotencyConflict"])
    if (members.every((member) => member.name !== name)) members.push(assertObjectType(schema.getType(name)));
  const success = members.find(({ name }) => name.endsWith("Success"))!;
  const resolveType = union.resolveType!;
  union.resolveType = (value, ...others) => {
    if (value instanceof RepeatedSuccess) return success.name;
    if (value instanceof InvalidInput) return "InvalidInput";
    return value instanceof IdempotencyConflict ? "IdempotencyConflict" : resolveType(value, ...others);
  };
  return success;
}

function resolveOnce(mutation: Mutation, inputType: GraphQLInputObjectType, format: ResultFormat): void {
  const resolve = mutation.resolve!;
  mutation.resolve = (source, { input: { idempotencyKey, ...input } }, context, info) =>
    returnDomainErrors(async () => {
      const key = requireIdempotencyKey(idempotencyKey);
      if (key === null || input.dryRun) return resolve(source, { input }, context, info) as Promise<object>;
      const usedKeys = context.services.get(UsedKeyService);
      const request = [mutation.name, sentInput(input, inputType)];
      const keyClaim = usedKeys.claimFor(viewerOf(context).accountId, key, request, (value) => format.store(value));
      const args = { input, keyClaim }; // `currentViewer` passes the claim on
      for (;;) {
        const result = (await resolve(source, args, context, info)) as object;
        if (keyClaim.isCommitted) return result;
        if (!(result instanceof DomainError))
          throw new Error(`${mutation.name} has not stored its idempotency key. Pass the viewer to its transaction.`);
        // Any refusal can be that of a repeat, because some checks come before the transaction.
        const used = await usedKeys.find(keyClaim);
        if (used?.requestHash === keyClaim.requestHash) return format.restore(context, used.result, input, info);
        if (used) return new IdempotencyConflict();
        if (!(result instanceof IdempotencyConflict)) return result;
        // The key is free again: it has just expired, or another request of the same batch had it and was refused.
      }
    });
}
