import type { IncomingMessage, ServerResponse } from "node:http";
import { TLSSocket } from "node:tls";
import type { Config } from "../config.js";
import { isFromThisMachine } from "../platform/http/network.js";
import type { Entrance } from "../platform/http/request-handler.js";
import { sendJson } from "../platform/http/send-json.js";
import { sendWarningPage } from "./meeting/warning-page.js";

/** Decides which requests the server serves at all. `publicOrigin` returns the origin for phones. */
export function entranceOf(
  { encryption }: Config,
  isDemo: boolean,
  publicOrigin: () => string | null,
): Entrance | null {
  if (isDemo) return { admits: isFromThisMachine, turnAway: (_, response) => refuse(response, DEMO_IS_LOCAL) };
  if (encryption !== "certificate" && encryption !== "self-signed") return null;
  return {
    admits: (request) => request.socket instanceof TLSSocket || isFromThisMachine(request),
    turnAway(request, response) {
      if (!asksForPage(request)) refuse(response, "This meeting is encrypted. Use https:// with the same port.");
      else if (encryption === "self-signed") sendWarningPage(response);
      else response.writeHead(307, { location: publicOrigin()! + request.url! }).end();
    },
  };
}

const DEMO_IS_LOCAL =
  "This server has the demo, whose access codes are public. It answers only at localhost or 127.0.0.1, and not through a proxy. For others, start a server without demo data.";

function asksForPage({ method, url = "", headers }: IncomingMessage): boolean {
  return method === "GET" && url.startsWith("/") && Boolean(headers.accept?.includes("text/html"));
}

function refuse(response: ServerResponse, message: string): void {
  response.setHeader("Connection", "close"); // its body is not read
  sendJson(response, 403, { errors: [{ message, extensions: { code: "FORBIDDEN" } }] });
}
