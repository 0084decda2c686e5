import { useEffect, useMemo } from "react";
import { CombinedError } from "urql";
import {
  SecretariatSetUpDocument,
  StructureDelegationsDocument,
  StructureSeatsDocument,
} from "../../../api/generated/structure.js";
import type { Locale, RoundTableEventKind } from "../../../api/generated/types.js";
import { useReloadAfterChanges } from "../../../features/programme/use-reload-after-changes.js";
import type { Api } from "../../../live/client.js";
import { ask, Store } from "../../../live/stores.js";
import { locale, t } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";
import { sortByName } from "../../../parts/names.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { useStore } from "../../../parts/use-store.js";
import { PEOPLE_KINDS } from "../parts/people-kinds.js";
import type { Structure } from "./structure.js";

type Loaded = Pick<Structure, "conference" | "delegations" | "seats">;

interface LiveStructure {
  readonly loaded: Loaded | undefined;
  readonly error: CombinedError | undefined;
  readonly reload: () => void;
}

const KINDS: readonly RoundTableEventKind[] = [
  "ANY_STRUCTURE",
  "ANY_SITTING",
  "ANY_DELEGATION",
  "SEATS_CHANGED",
  "PROGRAMME_CHANGED",
  "DRAFTING_GROUP_FORMED",
  "DRAFTING_GROUP_RETURNED",
  ...PEOPLE_KINDS,
];

/** No event tells that the conference was opened or closed, or that somebody has got a code. In milliseconds. */
const INTERVAL = 60_000;
/** Events need a round table. A conference that has none is asked this often, in milliseconds. */
const WITHOUT_ROUND_TABLE = 4_000;
/** With 400 seats each, more would exceed the API's row limit. */
const ROUND_TABLES_PER_QUERY = 10;

/** Loads the structure of a conference, and again after each change. */
export function useLiveStructure(id: string): LiveStructure {
  const { api } = useApp();
  const language = locale();
  const store = useMemo(
    () => new Store<Loaded>({ load: async (signal) => ({ data: await load(api, id, language, signal) }) }),
    [api, id, language],
  );
  const { data, error } = useStore(store);
  // Opening and closing change states only in the cache.
  const [{ data: cached }] = useQuery({
    query: SecretariatSetUpDocument,
    variables: { id },
    requestPolicy: "cache-only",
  });
  const { reload } = store;
  useReloadAfterChanges({ conference: data?.conference, kinds: KINDS, reload, isLoading: false, interval: INTERVAL });
  const isSilent = data?.conference.roundTables.every(({ state }) => state === "CANCELLED") ?? false;
  useEffect(() => {
    if (!isSilent) return;
    const timer = setInterval(() => document.hidden || reload(), WITHOUT_ROUND_TABLE);
    return () => clearInterval(timer);
  }, [isSilent, reload]);
  return { loaded: data && { ...data, conference: cached?.conference ?? data.conference }, error, reload };
}

/** The conference comes first, so that the rest is at least as new as its cursors. The long lists would slow down the cache. */
async function load({ urql, uncached }: Api, id: string, language: Locale, signal: AbortSignal): Promise<Loaded> {
  const { conference } = await ask(urql, SecretariatSetUpDocument, { id }, signal);
  if (!conference) throw new CombinedError({ graphQLErrors: [t("refusal.NOT_FOUND")] });
  const ids = conference.roundTables.map((roundTable) => roundTable.id);
  const parts = Array.from({ length: Math.ceil(ids.length / ROUND_TABLES_PER_QUERY) }, (_, index) =>
    ids.slice(index * ROUND_TABLES_PER_QUERY, (index + 1) * ROUND_TABLES_PER_QUERY),
  );
  const [people, ...seated] = await Promise.all([
    ask(uncached.urql, StructureDelegationsDocument, { id, locale: language }, signal),
    ...parts.map((part) => ask(uncached.urql, StructureSeatsDocument, { ids: part }, signal)),
  ]);
  const roundTables = seated.flatMap(({ nodes }) => nodes).flatMap((node) => (node && "seats" in node ? node : []));
  return {
    conference,
    delegations: sortByName(people.conference?.delegations ?? [], (one) => one),
    seats: new Map(roundTables.map((one) => [one.id, new Set(one.seats.map(({ delegation }) => delegation.id))])),
  };
}
