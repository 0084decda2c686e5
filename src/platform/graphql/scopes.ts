import type { GraphQLSchema } from "graphql";
import type { Context, Principal } from "./context.js";
import { RequestError } from "./errors.js";

/**
 * Lets API tokens send only the mutations of their scopes. A mutation that no scope lists is only for people. Throws if a
 * scope lists a mutation that does not exist.
 */
export function enforceScopes(schema: GraphQLSchema, byScope: Readonly<Record<string, readonly string[]>>): void {
  const mutations = schema.getMutationType()!.getFields();
  const scopes = new Map<string, string[]>();
  for (const [scope, names] of Object.entries(byScope))
    for (const name of names) {
      if (!mutations[name]) throw new Error(`The scope ${scope} lists ${name}, which is not a mutation.`);
      scopes.set(name, [...(scopes.get(name) ?? []), scope]);
    }
  for (const field of Object.values(mutations)) {
    const resolve = field.resolve!;
    field.resolve = (source, args, context: Context, info) => {
      const allowing = scopes.get(field.name) ?? [];
      const held = allowing.find((scope) => context.principal?.apiToken?.scopes.includes(scope));
      requireScope(context.principal, held ?? allowing[0]);
      return resolve(source, args, context, info);
    };
  }
}

/** Throws FORBIDDEN if the client uses an API token that lacks the scope. Without a scope, it throws for all API tokens. */
export function requireScope(principal: Principal | null, scope: string | undefined): void {
  if (!principal?.apiToken) return;
  if (!scope) throw new RequestError("FORBIDDEN", "An API token cannot do this. Sign in as a person.");
  if (!principal.apiToken.scopes.includes(scope))
    throw new RequestError("FORBIDDEN", `This needs an API token with the scope ${scope}.`, { requiredScope: scope });
}
