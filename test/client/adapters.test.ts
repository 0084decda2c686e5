import { describe, expect, it } from "@jest/globals";
import { ApolloClient, gql, InMemoryCache } from "@apollo/client";
import { GraphQLWsLink } from "@apollo/client/link/subscriptions";
import { createClient as createUrqlClient, mapExchange, subscriptionExchange } from "@urql/core";
import type { DocumentNode } from "graphql";
import type { Client, Sink as SocketSink, SubscribePayload } from "graphql-ws";
import { overApollo } from "../../clients/sdk/apollo.js";
import { withPatches } from "../../clients/sdk/graphql-ws.js";
import type { Message, Sink, Subscribe } from "../../clients/sdk/live.js";
import { forwardOver, overUrql } from "../../clients/sdk/urql.js";
import { soon } from "./fake-feed.js";

/** A graphql-ws client for which the test plays the server. */
class FakeSockets {
  readonly sent: { payload: SubscribePayload; sink: SocketSink<any>; isOver: boolean }[] = [];
  readonly client = {
    on: () => () => undefined,
    subscribe: (payload: SubscribePayload, sink: SocketSink<any>) => {
      const one = { payload, sink, isOver: false };
      this.sent.push(one);
      return () => void (one.isOver = true);
    },
  } as unknown as Client;
}

/** Records what a transport delivers. Accepts each message whose position is new. */
class RecordingSink implements Sink {
  readonly messages: Message[] = [];
  readonly errors: unknown[] = [];
  completed = 0;
  next(message: Message): boolean {
    const isNew = !this.messages.some(
      ({ extensions }) => JSON.stringify(extensions) === JSON.stringify(message.extensions),
    );
    if (isNew) this.messages.push(message);
    return isNew;
  }
  error(error: unknown): void {
    this.errors.push(error);
  }
  complete(): void {
    this.completed += 1;
  }
  opened(): void {}
  lost(): void {}
}

const QUERY = gql`
  subscription Events($after: String) {
    events(after: $after) {
      seq
    }
  }
`;
const message = (seq: number): Message => ({
  data: { events: { __typename: "Event", seq } },
  extensions: { live: { cursor: String(seq), previous: String(seq - 1) } },
});
const revoked = { data: null, errors: [{ message: "Over.", extensions: { code: "REVOKED" } }] };

/** `cached` receives what reaches the cache or the exchanges of the client. */
const CLIENTS: [string, (sockets: Client, cached: unknown[]) => Subscribe<DocumentNode>][] = [
  [
    "Apollo Client",
    (sockets, cached) => {
      const cache = new InMemoryCache();
      const write = cache.write.bind(cache);
      cache.write = (options) => {
        cached.push((options as { result: any }).result.events.seq);
        return write(options);
      };
      return overApollo(new ApolloClient({ cache, link: new GraphQLWsLink(withPatches(sockets)) }), sockets);
    },
  ],
  [
    "urql",
    (sockets, cached) => {
      const seen = mapExchange({ onResult: ({ data }) => void cached.push(data?.events.seq) });
      const forward = subscriptionExchange({ forwardSubscription: forwardOver(sockets) });
      return overUrql(createUrqlClient({ url: "x", preferGetMethod: false, exchanges: [seen, forward] }), sockets);
    },
  ],
];

describe.each(CLIENTS)("the transport over %s", (name, over) => {
  const start = async (variables: Record<string, unknown> = { after: "0" }, count = 1) => {
    const sockets = new FakeSockets();
    const cached: unknown[] = [];
    const subscribe = over(sockets.client, cached);
    const sinks = Array.from({ length: count }, () => new RecordingSink());
    const stops = sinks.map((one) => subscribe({ query: QUERY, variables }, one));
    await soon();
    return { sockets, cached, sinks, stops };
  };

  it("sends the variables, and passes unchanged messages to the app and to the cache", async () => {
    const { sockets, cached, sinks } = await start();
    expect(sockets.sent.map(({ payload }) => payload.variables)).toEqual([{ after: "0" }]);
    for (const seq of [1, 2]) sockets.sent[0]!.sink.next(message(seq));
    expect(sinks[0]!.messages).toMatchObject([message(1), message(2)]);
    expect(cached).toEqual([1, 2]);
  });

  it("keeps two equal subscriptions separate, because a shared one would miss earlier events", async () => {
    const { sockets, sinks } = await start({ after: "0" }, 2);
    expect(sockets.sent.length).toBe(2);
    sockets.sent[1]!.sink.next(message(1));
    expect(sinks.map(({ messages }) => messages.length)).toEqual([0, 1]);
  });

  it("unsubscribes at the graphql-ws client", async () => {
    const { sockets, stops } = await start();
    stops[0]!();
    await soon();
    expect(sockets.sent[0]!.isOver).toBe(true);
  });

  it("delivers an error after events as an error, not as the last event again", async () => {
    for (const asError of [false, true]) {
      const { sockets, sinks } = await start();
      const { sink } = sockets.sent[0]!;
      sink.next(message(1));
      if (asError) sink.error(Object.assign(new Error("Over."), { errors: revoked.errors }));
      else sink.next(revoked);
      const received = JSON.stringify([sinks[0]!.errors, sinks[0]!.messages.slice(1)]);
      expect(received).toContain("REVOKED");
      expect(received).not.toContain("cursor");
    }
  });

  it("delivers errors of single fields with their event only", async () => {
    const { sockets, sinks } = await start();
    const errors = [{ message: "No.", extensions: { code: "INTERNAL_SERVER_ERROR" } }];
    sockets.sent[0]!.sink.next({ ...message(1), errors });
    sockets.sent[0]!.sink.next(message(2));
    expect(sinks[0]!.messages.map((one) => [one.data, one.errors ?? []])).toMatchObject([
      [message(1).data, errors],
      [message(2).data, []],
    ]);
  });

  it("goes on with whole results after a patch that does not fit", async () => {
    const { sockets, sinks, stops } = await start();
    sockets.sent[0]!.sink.next({ extensions: { live: { revision: 7, patch: [{ op: "remove", path: "/none" }] } } });
    sockets.sent[0]!.sink.complete(); // as graphql-ws does after unsubscribing
    expect(sockets.sent.map(({ payload }) => payload.extensions?.["patches"])).toEqual([true, undefined]);
    sockets.sent[1]!.sink.next(message(1));
    expect(sinks[0]).toMatchObject({ messages: [message(1)], errors: [], completed: 0 });
    stops[0]!();
    await soon();
    expect(sockets.sent.map(({ isOver }) => isOver)).toEqual([true, true]);
  });

  it("reports the completion", async () => {
    const { sockets, sinks } = await start();
    sockets.sent[0]!.sink.complete();
    await soon();
    expect(sinks[0]!.completed).toBe(1);
  });

  if (name === "urql")
    it("does not write repeated events to the cache", async () => {
      const { sockets, cached } = await start();
      for (const seq of [1, 1, 2]) sockets.sent[0]!.sink.next(message(seq));
      expect(cached).toEqual([1, 2]);
    });
});
