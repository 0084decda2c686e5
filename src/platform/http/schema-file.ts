import { createHash } from "node:crypto";
import type { IncomingMessage, ServerResponse } from "node:http";
import { gzipSync } from "node:zlib";
import { type GraphQLSchema, lexicographicSortSchema, printSchema } from "graphql";
import { acceptsEncoding, securityHeaders } from "./assets.js";

const files = new WeakMap<GraphQLSchema, ReturnType<typeof createFile>>();

/** Sends the schema in the schema definition language. It is created at the first request, because few servers need it. */
export function sendSchema(schema: GraphQLSchema, request: IncomingMessage, response: ServerResponse): void {
  const file = files.get(schema) ?? createFile(schema);
  files.set(schema, file);
  const { etag, plain, gzip } = file;
  const headers = { ...securityHeaders(undefined), etag, "cache-control": "no-cache", vary: "accept-encoding, origin" };
  if (request.headers["if-none-match"]?.includes(etag)) return void response.writeHead(304, headers).end();
  const body = acceptsEncoding(request, "gzip") ? gzip : plain;
  if (body === gzip) response.setHeader("content-encoding", "gzip");
  // There is no registered type for schemas. Browsers display this one.
  response.setHeader("content-type", "text/plain; charset=utf-8");
  response.writeHead(200, { ...headers, "content-length": body.length }).end(body);
}

/** Returns the schema as text, with all types and fields in alphabetical order. */
export function schemaText(schema: GraphQLSchema): string {
  return `${printSchema(lexicographicSortSchema(schema))}\n`;
}

function createFile(schema: GraphQLSchema): { etag: string; plain: Buffer; gzip: Buffer } {
  const plain = Buffer.from(schemaText(schema));
  return { etag: `W/"${createHash("sha256").update(plain).digest("base64url")}"`, plain, gzip: gzipSync(plain) };
}
