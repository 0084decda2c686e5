import type { Client, SubscribePayload } from "graphql-ws";
import { canDecompress, type MessageSink, withDecompression } from "./compressed-results.js";
import { problemOf } from "./error-handling.js";
import { withConnection } from "./live-client.js";
import type { Message, Subscribe } from "./live.js";
import { withWholeResults } from "./patches.js";

export { createLiveClient, liveClientOptions, type LiveClientSettings, withConnection } from "./live-client.js";

/** Subscribes through a graphql-ws client. It asks for patches and compressed results, and turns them into whole ones. */
export function overGraphqlWs(client: Client): Subscribe<string> {
  return withConnection(client, (payload, sink) => subscribeWithPatches(client, payload, sink));
}

/**
 * For the links of other libraries, such as `new GraphQLWsLink(withPatches(sockets))`. Its `subscribe` receives a live query as
 * patches and passes on whole results. These are copies, which a cache or a program may change.
 */
export function withPatches(client: Client): Client {
  return {
    ...client,
    subscribe(payload, sink) {
      const { patches, gzip } = payload.extensions ?? {};
      // A program that chooses the encoding reads it itself.
      if (patches !== undefined || gzip !== undefined) return client.subscribe(payload, sink);
      let isReplaced = false;
      let unsubscribe = subscribeWithPatches(client, payload, {
        next: (message) => sink.next(thawed(message) as Parameters<typeof sink.next>[0]),
        error(error) {
          if (problemOf(error).code !== "GAP") return sink.error(error);
          // Other libraries do not subscribe again. Whole results cannot fail in the same way.
          isReplaced = true;
          unsubscribe();
          unsubscribe = client.subscribe(payload, sink);
        },
        complete: () => void (isReplaced || sink.complete()),
      });
      return () => unsubscribe();
    },
  };
}

function subscribeWithPatches(client: Client, payload: SubscribePayload, sink: MessageSink): () => void {
  const extensions = { patches: true, gzip: canDecompress(), ...payload.extensions };
  const unpacking = withDecompression(withWholeResults(sink));
  const unsubscribe = client.subscribe({ ...payload, extensions }, unpacking);
  return () => {
    unpacking.stop();
    unsubscribe();
  };
}

function thawed(message: Message): Message {
  return message.data && Object.isFrozen(message.data) ? (JSON.parse(JSON.stringify(message)) as Message) : message;
}
