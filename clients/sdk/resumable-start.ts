let isStarting = false;

/**
 * Starts a subscription of `resume` or a relative. It recovers by itself and must see each failure to report its state, so
 * `keepSubscribed` leaves it alone. The links of other libraries lie between the two, and pass on no argument that could say so.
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

export const isStartingResumable = (): boolean => isStarting;
