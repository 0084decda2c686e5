import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { packageRoot } from "../package-root.js";
import { sendJson } from "./send-json.js";

interface Archive {
  readonly content: Buffer;
  readonly etag: string;
}

const archives = new Map<string, Archive>();

/**
 * Sends the npm package of the SDK. Without introspection, it lacks the schema and its types. The address is the same in
 * every version, so npm and proxies must ask each time whether their copy is current.
 */
export function sendSdk(introspection: boolean, request: IncomingMessage, response: ServerResponse): void {
  const archive = archiveOf(introspection ? "with-schema.tgz" : "without-schema.tgz");
  if (!archive)
    return sendJson(response, 404, {
      errors: [{ message: "This server was built without the SDK.", extensions: { code: "NOT_FOUND" } }],
    });
  const { content, etag } = archive;
  const headers = { etag, "cache-control": "no-cache" };
  if (request.headers["if-none-match"]?.includes(etag)) return void response.writeHead(304, headers).end();
  response.writeHead(200, { ...headers, "content-type": "application/gzip", "content-length": content.length });
  response.end(content);
}

/** Reads the file at the first request, because few servers need it. */
function archiveOf(name: string): Archive | undefined {
  const path = join(packageRoot(), "dist/clients/sdk/archives", name);
  if (!archives.has(name) && existsSync(path)) {
    const content = readFileSync(path);
    archives.set(name, { content, etag: `"${createHash("sha256").update(content).digest("base64url")}"` });
  }
  return archives.get(name);
}
