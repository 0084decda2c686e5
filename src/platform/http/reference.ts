import { existsSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { fileSender } from "./assets.js";

/** The API reference: a page at `/reference/` and its files below it. */
export interface Reference {
  /** Responds and returns true if this GET or HEAD request is for the reference. Otherwise returns false. */
  handle(req: IncomingMessage, res: ServerResponse): boolean;
}

export const REFERENCE_PATH = "/reference/";

/** Without a file, it is the page. The name of a file contains a hash of its content. */
const PATH = /^\/reference(?:\/([\w-]+\.[0-9a-f]{16}\.\w+)?)?(?:\?|$)/;

/** Returns null if the reference was not built. It shows the whole schema, so without introspection it only says so. */
export function loadReference(directory: string, introspection: boolean): Reference | null {
  if (!existsSync(join(directory, "index.html"))) return null;
  const send = introspection ? fileSender(directory) : sendSwitchedOff;
  return {
    handle(req, res) {
      const match = PATH.exec(req.url ?? "");
      if (match) send(req, res, match[1] ?? "index.html");
      return match !== null;
    },
  };
}

function sendSwitchedOff(_req: IncomingMessage, res: ServerResponse): void {
  res.writeHead(404, { "content-type": "text/plain; charset=utf-8", "cache-control": "no-store" });
  res.end("This server does not show its schema. The reference needs INTROSPECTION=on.\n");
}
