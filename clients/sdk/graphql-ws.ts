import type { Client, SubscribePayload } from "graphql-ws";
import { canDecompress, withDecompression } from "./compressed-results.js";
import { withConnection } from "./live-client.js";
import type { Subscribe } from "./live.js";
import { withWholeResults } from "./patches.js";

export { createLiveClient, liveClientOptions, type LiveClientSettings, withConnection } from "./live-client.js";

/** Subscribes through a graphql-ws client. It asks for patches and compressed results, and turns them into whole ones. */
export function overGraphqlWs(client: Client): Subscribe<string> {
  return withConnection(client, (payload, sink) => {
    const extensions = { patches: true, gzip: canDecompress(), ...(payload as SubscribePayload).extensions };
    const unpacking = withDecompression(withWholeResults(sink));
    const unsubscribe = client.subscribe({ ...payload, extensions }, unpacking);
    return () => {
      unpacking.stop();
      unsubscribe();
    };
  });
}
