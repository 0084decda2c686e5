import { useMemo, useState } from "react";
import { FormerDelegationsDocument } from "../../api/generated/session.js";
import { locale } from "../../messages/messages.js";
import { nameOf } from "../names.js";
import { useQuery } from "../requests/use-query.js";

export type NamedSeat = { readonly delegation: { readonly id: string } & Parameters<typeof nameOf>[0] };

/** The most ids that `nodes` takes. */
const MOST_IDS = 100;

/**
 * Returns the names of the seated delegations by id, and of those among `ids` whose seat has ended. Comments, ideas and
 * events name a delegation only by its id, because its name depends on the language.
 */
export function useDelegationNames(
  seats: readonly NamedSeat[],
  ids: readonly (string | undefined)[],
): ReadonlyMap<string, string> {
  // A name stays when its seat ends, so that not all phones ask for it at that moment.
  const [known] = useState(() => new Map<string, string>());
  const seated = new Set(seats.map(({ delegation }) => delegation.id));
  const missing = [...new Set(ids)].filter((id): id is string => id !== undefined && !seated.has(id) && !known.has(id));
  const [{ data }] = useQuery({
    query: FormerDelegationsDocument,
    variables: { ids: missing.sort().slice(0, MOST_IDS), locale: locale() },
    pause: missing.length === 0,
  });
  return useMemo(() => {
    for (const node of data?.nodes ?? []) if (node?.__typename === "Delegation") known.set(node.id, nameOf(node));
    for (const { delegation } of seats) known.set(delegation.id, nameOf(delegation));
    return new Map(known);
  }, [seats, data, known]);
}
