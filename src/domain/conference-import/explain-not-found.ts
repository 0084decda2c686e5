import type { GraphQLSchema } from "graphql";
import type { Context } from "../../platform/graphql/context.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { viewerOf } from "../identity/viewer.policy.js";

/** The same for every id, so that it does not tell which ones exist. */
const MESSAGE =
  "You can access nothing with this id. An administrator takes part in no conference. To work in one, sign in with the access code of its secretariat, or with a code from continueAsSecretariat.";

/** Lets `NotFound` of all mutations tell an administrator how to get into a conference. */
export function explainNotFound(schema: GraphQLSchema): void {
  for (const field of Object.values(schema.getMutationType()!.getFields())) {
    const resolve = field.resolve!;
    field.resolve = async (source, args, context: Context, info) => {
      const result = await resolve(source, args, context, info);
      const isForAdministrator = result instanceof NotFound && context.principal && viewerOf(context).isAdmin;
      return isForAdministrator ? Object.assign(new NotFound(), { message: MESSAGE }) : result;
    };
  }
}
