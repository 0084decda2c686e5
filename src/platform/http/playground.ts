import { existsSync } from "node:fs";
import type { IncomingHttpHeaders, IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { fileSender, quality, securityHeaders } from "./assets.js";
import type { Reference } from "./reference.js";

/**
 * The playground, which works offline: an HTML page for browsers at `GET /graphql`, its files under `/playground/`, and
 * `/playground/demo`, which returns whether the server has the demo data with its public access codes. The API reference
 * is on and off with it.
 */
export interface Playground {
  /** Responds and returns true if the request is for the playground. Otherwise does nothing and returns false. */
  handle(req: IncomingMessage, res: ServerResponse): boolean;
}

/** The name of a file contains a hash of its content. */
const FILE = /^\/playground\/([\w-]+\.[0-9a-f]{16}\.\w+)$/;

/** Returns null if the playground was not built. */
export function loadPlayground(
  directory: string,
  hasDemoData: () => Promise<boolean>,
  reference: Reference | null = null,
): Playground | null {
  if (!existsSync(join(directory, "index.html"))) return null;
  // The editor (Monaco) sets style attributes and adds a `<style>` element at run time.
  const send = fileSender(directory, " 'unsafe-inline'");
  return {
    handle(req, res) {
      if (req.method !== "GET" && req.method !== "HEAD") return false;
      const url = req.url ?? "";
      const file = isPageRequest(url, req.headers) ? "index.html" : FILE.exec(url)?.[1];
      if (url === DEMO_PATH) void sendDemoStatus(req, res, hasDemoData);
      else if (file) send(req, res, file);
      else return reference?.handle(req, res) ?? false;
      return true;
    },
  };
}

export const DEMO_PATH = "/playground/demo";

/** Sends whether the server has demo data; false if the database does not respond. */
async function sendDemoStatus(
  req: IncomingMessage,
  res: ServerResponse,
  hasDemoData: () => Promise<boolean>,
): Promise<void> {
  const body = JSON.stringify({ demo: await hasDemoData().catch(() => false) });
  res.writeHead(200, {
    ...securityHeaders(req.headers.host),
    "content-type": "application/json; charset=utf-8",
    "content-length": body.length,
    "cache-control": "no-store",
  });
  res.end(req.method === "HEAD" ? undefined : body);
}

/** Returns whether a browser opens the page /graphql. With `?query=` it is a GraphQL request over GET. */
function isPageRequest(url: string, headers: IncomingHttpHeaders): boolean {
  const [path, search = ""] = url.split("?", 2);
  return path === "/graphql" && !new URLSearchParams(search).has("query") && prefersHtml(headers.accept);
}

/** Returns whether the client prefers HTML to JSON. `*\/*`, which curl sends, does not count as HTML. */
function prefersHtml(accept = ""): boolean {
  const html = quality(accept, "text/html") ?? 0;
  const json = ["application/json", "application/graphql-response+json"].map((type) => quality(accept, type) ?? 0);
  return html > 0 && html >= Math.max(...json);
}
