import type { SubscribePayload } from "graphql-ws";

let isStarting = false;

/**
 * Starts a subscription of `resume` or a relative. It recovers by itself and must see each failure to report its state, so
 * `keepSubscribed` leaves it alone. A program's own transport may lie between the two, and passes on no argument that could say so.
 */
export function startResumable(subscribe: () => () => void): () => void {
  const before = isStarting;
  isStarting = true;
  try {
    return subscribe();
  } finally {
    isStarting = before;
  }
}

/** The `extensions` that say the same behind a link that subscribes later, such as Apollo's `SetContextLink`. */
export const RESUMABLE = { resumable: true } as const;

export function isStartingResumable({ extensions }: SubscribePayload): boolean {
  return isStarting || extensions?.["resumable"] === true;
}
