import { setTimeout as turn } from "node:timers/promises";
import { expect, it } from "@jest/globals";
import { Client, gql, subscriptionExchange } from "urql";
import { createCache } from "../../clients/web/src/live/cache.js";
import { ask, reloadEndedStores, Store } from "../../clients/web/src/live/stores.js";

it("starts the stores again that have ended with the admission", async () => {
  const results = [null, { data: "back" }];
  const store = new Store<string>({ load: async () => results.shift()! });
  const stop = store.watch();
  await turn();
  expect(store.getState().ended).toBe("NOT_FOUND");
  reloadEndedStores();
  await turn();
  expect(store.getState()).toMatchObject({ data: "back", isCurrent: true });
  stop();
});

it("keeps the newest event when a query is repeated while another one hangs", async () => {
  const answer: Record<string, (data: any) => void> = {};
  const forwardSubscription = ({ operationName }: any) => ({
    subscribe: (sink: any) => ((answer[operationName] = (data) => sink.next({ data })), { unsubscribe() {} }),
  });
  const exchanges = [createCache(), subscriptionExchange({ enableAllOperations: true, forwardSubscription })];
  const client = new Client({ url: "http://127.0.0.1/", exchanges });
  const send = (text: string) => (void ask(client, gql(text), {}, new AbortController().signal), turn());
  const event = (voted: number) => answer["Events"]!({ changed: { __typename: "Ballot", id: "b", voted } });
  const respond = () => (answer["Text"]!({ text: { __typename: "Recommendation", id: "r" } }), turn());
  client.subscription(gql("subscription Events { changed { id voted } }"), {}).subscribe(() => undefined);
  await send("query Hangs { viewer { id } }");
  await send("query Text { text { id } }");
  event(1);
  await respond();
  event(3);
  await send("query Text { text { id } }");
  await respond();
  expect(client.readQuery(gql('{ ballot(id: "b") { id voted } }'), {})!.data.ballot.voted).toBe(3);
});
