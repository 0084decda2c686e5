import { expect } from "@jest/globals";
import { createClient } from "graphql-ws";
import { createLiveClient, overGraphqlWs } from "../../clients/sdk/graphql-ws.js";
import { followState } from "../../clients/sdk/live.js";
import type { Client, Watch } from "./client.js";
import { eventually } from "./eventually.js";
import { webOperations } from "./operations.js";

export const LIVE_TEXT = webOperations.get("LiveText")!;

export const liveDocument = (fields: string): string =>
  `subscription($id: ID!) { liveRecommendation(id: $id) { ${fields} } }`;

/** Subscribes as a plain client, and waits for the first result. */
export async function watchText(client: Client, id: string, fields: string): Promise<Watch> {
  const watch = client.subscribe(liveDocument(fields), { id });
  await watch.until(1);
  return watch;
}

export const newestOf = (watch: Watch): any => watch.messages.at(-1)?.data?.liveRecommendation;

export interface FollowedText {
  /** What `onEvent` has received. */
  readonly results: any[];
  /** What the server has sent. */
  readonly payloads: any[];
  /** Waits until the newest result equals that of a query. */
  expectCurrent(): Promise<void>;
  stop(): Promise<void>;
}

/** Follows the web app's `LiveText` with the SDK. */
export function followText(
  client: Client,
  variables: { id: string; locale: string },
  transport: "websocket" | "sse",
): FollowedText {
  const url = client.url.replace(/^http/, "ws");
  const sockets = createLiveClient(createClient, {
    url,
    token: () => client.token!,
    transport,
  });
  const [results, payloads]: [any[], any[]] = [[], []];
  sockets.on("message", (message: any) => void (message.type === "next" && payloads.push(message.payload)));
  const live = followState<any>({
    subscribe: overGraphqlWs(sockets),
    query: LIVE_TEXT,
    variables,
    onEvent: ({ data }) => results.push(data.text),
  });
  const query = LIVE_TEXT.replace("subscription", "query").replace("liveRecommendation", "recommendation");
  return {
    results,
    payloads,
    async expectCurrent() {
      const fresh = (await client.send(query, variables)).data.text;
      // The assertion shows the difference.
      await eventually(() => JSON.stringify(results.at(-1)) === JSON.stringify(fresh), 15_000).catch(() => undefined);
      expect(results.at(-1)).toEqual(fresh);
    },
    async stop() {
      live.stop();
      await sockets.dispose();
    },
  };
}
