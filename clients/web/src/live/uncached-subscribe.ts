import type { DocumentNode } from "graphql";
import { stringifyDocument } from "urql";
import { overGraphqlWs } from "../../../sdk/graphql-ws.js";
import type { Subscribe } from "../../../sdk/live.js";
import type { Api } from "./client.js";

/** Returns a transport that bypasses the cache. It is no part of `Api`, because most pages do not need it. */
export function uncachedSubscribe({ sockets }: Api): Subscribe<DocumentNode> {
  return (payload, sink) => overGraphqlWs(sockets)({ ...payload, query: stringifyDocument(payload.query) }, sink);
}
