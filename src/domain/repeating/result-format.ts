import {
  getNamedType,
  type GraphQLInputObjectType,
  type GraphQLNamedType,
  type GraphQLObjectType,
  type GraphQLResolveInfo,
  isLeafType,
  isNullableType,
  isObjectType,
} from "graphql";
import type { Context } from "../../platform/graphql/context.js";
import { resultGone } from "../../platform/graphql/domain-errors.js";
import type { Find } from "../../platform/graphql/node.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Derive, ModuleDeclarations, SignInAgain } from "../domain-module.js";
import type { StoredResult } from "../identity/used-key.entity.js";
import { findNode } from "../nodes/node.service.js";

type Fields = Readonly<Record<string, unknown>>;

const TOKENS = ["accessToken", "accessTokenExpiresAt", "refreshToken"] as const;

/** The success of a request that was executed before. */
export class RepeatedSuccess {}

/** How the success of one mutation is stored with a key, and read again. */
export class ResultFormat {
  /** The fields that are stored: objects with the function that finds them by id, numbers and flags with null. */
  private readonly stored = new Map<string, Find | null>();
  private readonly derived = new Map<string, Derive>();
  private readonly signIn: SignInAgain | undefined;

  /** Throws if a field can be neither stored nor derived, such as a text or a secret. */
  constructor(
    private readonly success: GraphQLObjectType,
    input: GraphQLInputObjectType,
    modules: readonly ModuleDeclarations[],
  ) {
    this.signIn = modules.map(({ resultSignIns }) => resultSignIns?.[success.name]).find(Boolean);
    for (const { name, type: wrapped } of Object.values(success.getFields())) {
      if (this.signIn && TOKENS.some((token) => token === name)) continue;
      const type = getNamedType(wrapped);
      const find = finderOf(type, modules);
      const derive = modules.map(({ resultFields }) => resultFields?.[`${success.name}.${name}`]).find(Boolean);
      if (derive) this.derived.set(name, derive);
      else if (isLeafType(type) && name in input.getFields()) this.derived.set(name, (_, sent: Fields) => sent[name]);
      else if (find || ["Int", "Boolean"].includes(type.name)) this.stored.set(name, find);
      else
        throw new Error(
          `A repeated request cannot return ${success.name}.${name}. Add it to the resultFields of its module.ts, or mark the mutation with @safeToRepeat or @notRepeatable(…).`,
        );
    }
  }

  /** `value` is what the transaction returns: an object with the stored fields, or the value of the only one. */
  store(value: unknown): StoredResult {
    const entries = [...this.stored].map(([name, find]): [string, StoredResult[string]] => {
      const isNamed = this.stored.size > 1 || Object.hasOwn(value ?? {}, name);
      const field = isNamed ? (value as Fields)[name] : value;
      if (field === null || typeof field === "number" || typeof field === "boolean") return [name, field];
      const idOf = (object: unknown): string => {
        const id = (object as Fields | undefined)?.["id"] ?? object;
        if (find && typeof id === "string" && isUuid(id)) return id;
        throw new Error(`The transaction has not returned ${this.success.name}.${name}.`);
      };
      return [name, Array.isArray(field) ? field.map(idOf) : idOf(field)];
    });
    return Object.fromEntries(entries);
  }

  /** Reads the objects as they are now. Lists leave out those that the viewer cannot read; any other gives `NotFound`. */
  async restore(
    context: Context,
    result: StoredResult,
    input: object,
    info: GraphQLResolveInfo,
  ): Promise<RepeatedSuccess> {
    const fields: Record<string, unknown> = {};
    if (this.signIn) {
      const signedIn = await this.signIn(context, input as never, result as never, info);
      for (const name of TOKENS) fields[name] = signedIn?.[name] ?? null;
    }
    for (const [name, find] of this.stored) {
      const value = result[name];
      if (typeof value === "string") fields[name] = (await find!(context, value)) ?? refuse(resultGone());
      else if (Array.isArray(value))
        fields[name] = (await Promise.all(value.map((id: string) => find!(context, id)))).filter(Boolean);
      else fields[name] = value;
    }
    for (const [name, derive] of this.derived) {
      fields[name] = (await derive(context, input as never, fields as never)) ?? null;
      if (fields[name] === null && !isNullableType(this.success.getFields()[name]!.type)) refuse(resultGone());
    }
    return Object.assign(new RepeatedSuccess(), fields);
  }
}

/** Asks the module of a type first, and then `node`. Returns null if neither finds this type. */
function finderOf(type: GraphQLNamedType, modules: readonly ModuleDeclarations[]): Find | null {
  const own = modules.map(({ resultTypes }) => resultTypes?.[type.name]).find(Boolean);
  const isNode = isObjectType(type) && type.getInterfaces().some((parent) => parent.name === "Node");
  if (!isNode) return own ?? null;
  return async (context, id) => (await own?.(context, id)) ?? findNode(context, id);
}
