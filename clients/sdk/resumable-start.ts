import type { SubscribePayload } from "graphql-ws";

let isStarting = false;

/**
 * Starts a subscription that recovers by itself, such as that of `resume`. It must see each failure to report its state, so
 * `keepSubscribed` leaves it alone. This is a flag and not an argument, because a program's own transport would not pass one on.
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

/** Marks such a subscription in its `extensions`. The flag is gone when a link such as Apollo's `SetContextLink` subscribes later. */
export const RESUMABLE = { resumable: true } as const;

export function isStartingResumable({ extensions }: SubscribePayload): boolean {
  return isStarting || extensions?.["resumable"] === true;
}
