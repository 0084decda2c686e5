import { saltedHash } from "../event-log/audit-rows.js";
import type { EventDeclaration } from "../event-log/declared-event.js";
import { isUuid } from "../platform/kernel/ids.js";
import type { Json } from "../platform/kernel/json.js";

/**
 * Replaces the free texts of a payload by their salted hashes. If no module lists the kind, each of its texts but ids is
 * hashed, because nothing can be erased from the trail.
 */
export function withoutFreeText(
  payload: { readonly [key: string]: Json },
  declaration: EventDeclaration | undefined,
): Json {
  const isFreeText = (key: string, value: Json): boolean =>
    declaration ? (declaration.freeText ?? []).includes(key) : typeof value === "string" && !isUuid(value);
  return Object.fromEntries(
    Object.entries(payload).map(([key, value]) => [key, isFreeText(key, value) ? saltedHash(value) : value]),
  );
}
