import type { ServerResponse } from "node:http";
import { promisify } from "node:util";
import { gzip, gzipSync } from "node:zlib";
import { acceptsEncoding } from "./assets.js";

/** A smaller body fits into one packet anyway. */
const MIN_BYTES = 1_400;
/** A larger body is compressed in another thread, so that votes do not wait for it. */
const MAX_SYNCHRONOUS_BYTES = 64 * 1024;

/** Ends a response with a text, compressed if it is large and the client accepts gzip. The headers must not be sent yet. */
export async function endCompressed(response: ServerResponse, text: string | Uint8Array): Promise<void> {
  const bytes = Buffer.byteLength(text);
  const isEncoded = response.hasHeader("Content-Encoding");
  let body = text;
  if (bytes >= MIN_BYTES && !isEncoded && acceptsEncoding(response.req, "gzip")) {
    body = bytes > MAX_SYNCHRONOUS_BYTES ? await promisify(gzip)(text) : gzipSync(text);
    response.setHeader("Content-Encoding", "gzip");
  }
  response.appendHeader("Vary", "Accept-Encoding").setHeader("Content-Length", Buffer.byteLength(body)).end(body);
}
