import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { packageRoot } from "../package-root.js";
import { acceptsEncoding, securityHeaders } from "./assets.js";

/** The address of each schema file of the package. A server without introspection serves neither. */
export const SCHEMA_ADDRESSES: ReadonlyMap<string, string> = new Map([
  ["schema/schema.graphql", "/schema.graphql"],
  ["schema/core.graphql", "/core.graphql"],
]);

const files = new Map<string, ReturnType<typeof readSchemaFile>>();

export const isSchemaPath = (path: string): boolean => [...SCHEMA_ADDRESSES.values()].includes(path);

/** Sends the schema or its core. A file is read at the first request, because few servers need it. */
export function sendSchema(path: string, request: IncomingMessage, response: ServerResponse): void {
  const file = files.get(path) ?? readSchemaFile(path);
  files.set(path, file);
  const { etag, plain, gzip } = file;
  const headers = { ...securityHeaders(undefined), etag, "cache-control": "no-cache", vary: "accept-encoding, origin" };
  if (request.headers["if-none-match"]?.includes(etag)) return void response.writeHead(304, headers).end();
  const body = acceptsEncoding(request, "gzip") ? gzip : plain;
  if (body === gzip) response.setHeader("content-encoding", "gzip");
  // There is no registered type for schemas. Browsers display this one.
  response.setHeader("content-type", "text/plain; charset=utf-8");
  response.writeHead(200, { ...headers, "content-length": body.length }).end(body);
}

function readSchemaFile(path: string): { etag: string; plain: Buffer; gzip: Buffer } {
  // The first line is a comment for those who work on Rotunda.
  const plain = Buffer.from(readFileSync(join(packageRoot(), "schema", path), "utf8").replace(/^#.*\n\n/, ""));
  return { etag: `W/"${createHash("sha256").update(plain).digest("base64url")}"`, plain, gzip: gzipSync(plain) };
}
