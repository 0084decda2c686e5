/** The usual way to offer subscriptions: graphql-ws with `ws`, and the PubSub that type-graphql uses. */
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { useServer } from "graphql-ws/use/ws";
import { WebSocketServer } from "ws";
import type { BenchEvent } from "../events.js";
import { benchPackage } from "../packages.js";
import { makeSchema, TOPIC_ID } from "../schema.js";
import { type BenchServer, serve } from "../bench-server.js";

interface PubSub {
  readonly publish: (topic: string, id: string, event: BenchEvent) => void;
  readonly subscribe: (topic: string, id: string) => AsyncIterable<BenchEvent>;
}

async function start(): Promise<BenchServer> {
  const { createPubSub } = benchPackage<{ createPubSub: () => PubSub }>("@graphql-yoga/subscription");
  const pubSub = createPubSub();
  const schema = makeSchema((_root, { room }) => pubSub.subscribe("roomEvents", room));
  const server = createServer();
  useServer({ schema }, new WebSocketServer({ server, path: "/graphql", perMessageDeflate: false }));
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", 4096, resolve));
  return {
    port: (server.address() as AddressInfo).port,
    emit: (events) => {
      for (const event of events) pubSub.publish("roomEvents", TOPIC_ID, event);
    },
  };
}

serve(start);
