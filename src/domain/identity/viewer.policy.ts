import { createParameterDecorator } from "type-graphql";
import type { Context, Principal } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import type { Json } from "../../platform/kernel/json.js";
import type { Claiming, KeyClaim } from "./key-claim.js";
import { sentInput } from "./sent-input.js";

/**
 * The signed-in person, loaded at the start of every operation. Policies of the modules decide what a viewer may do.
 */
export interface Viewer extends Principal, Claiming {
  readonly displayName: string;
  readonly isAdmin: boolean;
  /** Only in a mutation that stores its own idempotency key: returns its input, by which a retry is recognised. */
  readonly sentInput?: () => Json;
}

/** Returns the viewer. Throws UNAUTHENTICATED if the operation has none. */
export function viewerOf(context: Context): Viewer {
  if (!context.principal) throw new RequestError("UNAUTHENTICATED", "Sign in first.");
  return context.principal as Viewer;
}

/** A parameter of a resolver method: the viewer. */
export const currentViewer = createParameterDecorator<Context>(({ context, args, info }): Viewer => {
  const viewer = viewerOf(context);
  if (args["keyClaim"]) return { ...viewer, keyClaim: args["keyClaim"] as KeyClaim };
  const input = args["input"] as { readonly idempotencyKey?: string | null } | undefined;
  if (input?.idempotencyKey == null) return viewer;
  const { type } = info.parentType.getFields()[info.fieldName]!.args.find(({ name }) => name === "input")!;
  return { ...viewer, sentInput: () => sentInput(input, type) };
});
