import type { NewEvent } from "../event-log/journal.js";
import type { Transaction } from "../event-log/transactions.js";
import { headOf } from "./store.js";
import { CLOSED } from "./trail-entry.js";

/**
 * Publishes an event whose topic is the scope of an audit trail, unless this trail is closed. Use it for changes that are normal
 * after a conference, because the verification reports every later event as a fault.
 */
export async function recordUnlessClosed(tx: Transaction, event: NewEvent): Promise<void> {
  if ((await headOf(tx, event.topicId))?.kind !== CLOSED) tx.publish([event]);
}
