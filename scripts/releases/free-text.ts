import type { EventDeclaration } from "../../src/event-log/declared-event.js";

/** For each kind of event, the keys of its payload with free text. The type checker ensures that none is missing. */
export type FreeTextKeys = Readonly<Record<string, readonly string[]>>;

export function freeTextKeysOf(events: ReadonlyMap<string, EventDeclaration>): FreeTextKeys {
  return Object.fromEntries([...events.keys()].sort().map((kind) => [kind, events.get(kind)!.freeText ?? []]));
}

/**
 * Returns a sentence for each released event that is missing or has other free text. During an upgrade, the nodes of one
 * version write the events of the other to the audit trail. A text that they do not know to hash stays there for ever.
 */
export function changedFreeText(released: FreeTextKeys, current: FreeTextKeys): string[] {
  return Object.entries(released).flatMap(([kind, keys]) => {
    const now = current[kind];
    if (!now) return [`The event ${kind} was removed.`];
    const added = now.filter((key) => !keys.includes(key));
    const removed = keys.filter((key) => !now.includes(key));
    return [
      ...added.map((key) => `The event ${kind} has new free text in \`${key}\`. Declare a new kind of event for it.`),
      ...removed.map((key) => `The event ${kind} no longer lists \`${key}\` as free text.`),
    ];
  });
}
