import type { IncomingMessage, ServerResponse } from "node:http";
import type { Readable } from "node:stream";
import sirv from "sirv";
import { whenEnded } from "./response-end.js";

/** Sends a file of the directory, or 404. `file` must be a checked name, never just the path of a request. */
export type SendFile = (request: IncomingMessage, response: ServerResponse, file: string) => void;

/** A page can have the same address as the API or as its other languages. */
const VARY = "accept, accept-encoding, accept-language";

/**
 * Serves built files with sirv, compressed if there is a `FILE.br` or `FILE.gz`. Browsers cache everything except pages
 * without limit, because the names contain a hash. `styles`: see `securityHeaders`.
 */
export function fileSender(directory: string, styles = ""): SendFile {
  // With `dev`, sirv looks at the disk for each request, so a new build works without a restart.
  const options = { dev: true, brotli: true, gzip: true, extensions: [], setHeaders: setVary };
  // Pages have no ETag. That of sirv consists of size and time, and both can be equal in two releases.
  const [pages, files] = [sirv(directory, options), sirv(directory, { ...options, etag: true })];
  return (request, response, file) => {
    const isPage = file.endsWith(".html");
    for (const [name, value] of Object.entries(securityHeaders(request.headers.host, styles)))
      response.setHeader(name, value);
    setVary(response).setHeader("cache-control", isPage ? "no-cache" : "public, max-age=31536000, immutable");
    // sirv neither handles errors of reading, which would end the process, nor closes the file if the client leaves.
    response.once("pipe", (source: Readable) => {
      source.on("error", () => response.destroy());
      whenEnded(response, () => source.destroy());
    });
    // sirv gets only these headers: it ignores "q=0", and throws for some values of Range.
    const headers = {
      "accept-encoding": ["br", "gzip"].filter((name) => acceptsEncoding(request, name)).join(),
      "if-none-match": request.headers["if-none-match"],
    };
    (isPage ? pages : files)({ url: `/${file}`, headers } as IncomingMessage, response, () => {
      response.writeHead(404, { "cache-control": "no-store" }).end();
    });
  };
}

function setVary(response: ServerResponse): ServerResponse {
  return response.setHeader("vary", VARY);
}

export function acceptsEncoding({ headers }: IncomingMessage, name: string): boolean {
  const accepted = headers["accept-encoding"] ?? "";
  return (quality(accepted, name) ?? quality(accepted, "*") ?? 0) > 0;
}

/** Returns the q-value of a name in an Accept header; undefined if the header does not contain it. */
export function quality(header: string, name: string): number | undefined {
  for (const part of header.toLowerCase().split(",")) {
    const [token, ...parameters] = part.split(";").map((text) => text.trim());
    if (token !== name) continue;
    const q = Number(parameters.find((parameter) => parameter.startsWith("q="))?.slice(2) ?? 1);
    return Number.isNaN(q) ? 0 : q;
  }
  return undefined;
}

/**
 * Returns the security headers of a page. Pages contain access tokens, so they may load and contact only this server.
 * `styles`: further sources of styles.
 */
export function securityHeaders(host: string | undefined, styles = ""): Record<string, string> {
  // Safari before 15.4 does not include WebSockets in 'self'. The Host header is client input, so it is validated
  // first.
  const sockets = host && /^[\w.-]+(:\d+)?$|^\[[\da-f:.]+\](:\d+)?$/i.test(host) ? ` ws://${host} wss://${host}` : "";
  return {
    "content-security-policy": [
      "default-src 'none'",
      "script-src 'self'",
      "worker-src 'self'",
      `style-src 'self'${styles}`,
      `connect-src 'self'${sockets}`,
      "img-src 'self' data:",
      "font-src 'self' data:",
      "frame-ancestors 'none'",
      "base-uri 'none'",
      "form-action 'none'",
    ].join("; "),
    "x-content-type-options": "nosniff",
    "x-frame-options": "DENY",
    "referrer-policy": "no-referrer",
    "cross-origin-opener-policy": "same-origin",
    "cross-origin-resource-policy": "same-origin",
  };
}
