import type { EntityManager } from "typeorm";
import { headOf } from "./store.js";
import { CLOSED } from "./trail-entry.js";

/**
 * Returns whether an audit trail is closed. Changes that are normal after a conference publish no event then, because the
 * verification reports every later event as a fault.
 */
export async function isTrailClosed(tx: EntityManager, scopeId: string): Promise<boolean> {
  return (await headOf(tx, scopeId))?.kind === CLOSED;
}
