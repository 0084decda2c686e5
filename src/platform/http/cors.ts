import type { IncomingMessage, ServerResponse } from "node:http";
import cors from "cors";
import { sendJson } from "./send-json.js";

const LOOPBACK_ORIGIN = /^https?:\/\/(localhost|127(\.\d{1,3}){3}|\[::1\])(:\d{1,5})?$/;

// Any request header is allowed, because libraries add their own. There are no cookies, so credentials are not allowed.
const addHeaders = cors({
  origin: true,
  methods: ["GET", "HEAD", "POST", "PUT"],
  exposedHeaders: ["Content-Disposition", "ETag", "Retry-After", "X-Request-Id"],
  // The longest time that Chromium accepts, in seconds.
  maxAge: 7_200,
});

export type OriginCheck = (request: IncomingMessage) => boolean;

/**
 * Allows the pages of this server and of the given origins; with `allowsLoopback`, also all pages on this machine. Requests
 * without an Origin header are allowed, because they do not come from another page.
 */
export function originCheck(allowed: readonly string[], allowsLoopback: boolean): OriginCheck {
  return ({ headers: { origin, host } }) => {
    if (origin === undefined || allowed.includes(origin)) return true;
    if (allowsLoopback && LOOPBACK_ORIGIN.test(origin)) return true;
    return host !== undefined && (origin === `http://${host}` || origin === `https://${host}`);
  };
}

/** Lets pages of allowed origins read the response. Returns true if the request was a preflight, which is then answered. */
export function applyCors(allowsOrigin: OriginCheck, request: IncomingMessage, response: ServerResponse): boolean {
  const { headers, method } = request;
  const isPreflight = method === "OPTIONS" && headers["access-control-request-method"] !== undefined;
  if (headers.origin === undefined || (method === "OPTIONS" && !isPreflight)) return false;
  if (allowsOrigin(request)) addHeaders(request, response, () => undefined);
  else if (isPreflight) {
    const message = "Pages of this origin may not use the API. The operator can add it to ALLOWED_ORIGINS.";
    sendJson(response, 403, { errors: [{ message, extensions: { code: "FORBIDDEN" } }] });
  }
  return isPreflight;
}
