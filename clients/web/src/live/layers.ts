import type { Cache, Data, Store } from "@urql/exchange-graphcache";
import { composeExchanges, type Exchange, mapExchange, type Operation } from "urql";

/** Internal data of Graphcache, which has no options for the following. */
type Layers = Store["data"];

/** Below the keys of urql, which are 32-bit hashes, and those of the SDK, which are positive. */
let lastLayer = -(2 ** 31);

/**
 * While a query runs, Graphcache keeps results in layers, one for each key of an operation. This keeps old layers from
 * hiding newer data. The updater of each root field of a query must call `onResponse`, before `writeNewerResults`.
 */
export function keepingLayersInOrder(createGraphcache: (onResponse: (cache: Cache) => void) => Exchange): Exchange {
  let layers: Layers | undefined;
  let writtenKey = 0;
  const ownComments = new Set<number>();
  return composeExchanges([
    mapExchange({
      onOperation: ({ kind, key }) => void (kind === "query" && layers && detachLayer(layers, key)),
      onResult(result) {
        const operation = result.operation.context["subscription"] as Operation | undefined;
        return operation ? { ...result, operation } : result;
      },
    }),
    createGraphcache((cache) => uncoverLists((layers = (cache as Store).data), writtenKey, ownComments)),
    mapExchange({
      onResult(result) {
        const { operation } = result;
        writtenKey = operation.key;
        if ((result.data as Data | undefined)?.["postComment"]) ownComments.add(writtenKey);
        if (operation.kind !== "subscription") return result;
        // The layer of a subscription keeps its place, so a response above it would hide all later events.
        const context = { ...operation.context, subscription: operation };
        return { ...result, operation: { ...operation, key: (lastLayer -= 1), context } };
      },
    }),
  ]);
}

/** Gives the last response to a query another key. Repeating the query would lift it above all newer events. */
function detachLayer({ optimisticOrder, dirtyKeys, commutativeKeys, records, links }: Layers, key: number): void {
  if (!dirtyKeys.has(key)) return;
  const own = (lastLayer -= 1);
  optimisticOrder[optimisticOrder.indexOf(key)] = own;
  for (const keys of [dirtyKeys, commutativeKeys]) if (keys.delete(key)) keys.add(own);
  for (const values of [records.optimistic, links.optimistic] as Map<number, unknown>[])
    values.set(own, values.get(key)).delete(key);
}

/**
 * An event or an own comment that overtakes a response extends the old list, which may lack entries. This removes such
 * copies up to the next response with that list. The events are then applied to the new one.
 */
function uncoverLists(
  { optimisticOrder, deferredKeys, links }: Layers,
  key: number,
  ownComments: ReadonlySet<number>,
): void {
  const above = optimisticOrder.slice(0, optimisticOrder.indexOf(key)).reverse();
  for (const [entity, fields] of links.optimistic.get(key) ?? [])
    for (const field in fields)
      for (const other of Array.isArray(fields[field]) ? above : []) {
        const copy = links.optimistic.get(other)?.get(entity);
        if (!copy?.[field]) continue;
        if (!deferredKeys.has(other) && !ownComments.has(other)) break;
        delete copy[field];
      }
}
