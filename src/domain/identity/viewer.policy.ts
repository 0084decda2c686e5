import { createParameterDecorator } from "type-graphql";
import type { Context, Principal } from "../../platform/graphql/context.js";
import { RequestError } from "../../platform/graphql/errors.js";
import type { Claiming, KeyClaim } from "./key-claim.js";

/**
 * The signed-in person, loaded at the start of every operation. Policies of the modules decide what a viewer may do.
 */
export interface Viewer extends Principal, Claiming {
  readonly displayName: string;
  readonly isAdmin: boolean;
}

/** Returns the viewer. Throws UNAUTHENTICATED if the operation has none. */
export function viewerOf(context: Context): Viewer {
  if (!context.principal) throw new RequestError("UNAUTHENTICATED", "Sign in first.");
  return context.principal as Viewer;
}

/** A parameter of a resolver method: the viewer. */
export const currentViewer = createParameterDecorator<Context>(({ context, args }): Viewer => {
  const viewer = viewerOf(context);
  return args["keyClaim"] ? { ...viewer, keyClaim: args["keyClaim"] as KeyClaim } : viewer;
});
