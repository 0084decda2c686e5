import type { RequestFields } from "./request-fields.rules.js";

/** How to reach the program that translates. Do not log it: `authorization`, `query` and `requestFields` can hold secrets. */
export interface EngineSettings {
  /** The address of the chat completions, without credentials and query. */
  readonly endpoint: string;
  /** Empty, or such as `?api-version=1`. */
  readonly query: string;
  /** The origin to which the words go, without credentials. The secretariat reads it before it turns the engine on. */
  readonly destination: string;
  /** Null lets a server with one model use that one. */
  readonly model: string | null;
  /** The value of the Authorization header; null if the engine needs none. */
  readonly authorization: string | null;
  readonly requestFields: RequestFields;
  /** How many requests one node sends at once. */
  readonly concurrency: number;
  /** The longest that one request takes, with the reading of its answer. */
  readonly timeoutMs: number;
}

interface EngineVariables {
  readonly TRANSLATION_URL?: string | undefined;
  readonly TRANSLATION_MODEL?: string | undefined;
  readonly TRANSLATION_KEY?: string | undefined;
  readonly TRANSLATION_REQUEST?: RequestFields | undefined;
  readonly TRANSLATION_CONCURRENCY: number;
}

/** Ollama loads its model during the first request, and without a graphics card a paragraph can take a minute. */
const TIMEOUT_MS = 120_000;

/** Null while machine translation is off. */
export function engineSettings(env: EngineVariables): EngineSettings | null {
  const address = readEngineUrl(env.TRANSLATION_URL ?? "");
  if (!address) return null;
  const basic = address.login && `Basic ${Buffer.from(address.login).toString("base64")}`;
  return {
    endpoint: address.origin + address.path,
    query: address.query,
    destination: address.origin,
    model: env.TRANSLATION_MODEL ?? null,
    authorization: env.TRANSLATION_KEY ? `Bearer ${env.TRANSLATION_KEY}` : basic,
    requestFields: env.TRANSLATION_REQUEST ?? {},
    concurrency: env.TRANSLATION_CONCURRENCY,
    timeoutMs: TIMEOUT_MS,
  };
}

/** Reports the variables that are valid alone, but do not fit the others. */
export function checkEngineVariables(env: EngineVariables, report: (variable: string, message: string) => void): void {
  if (env.TRANSLATION_KEY && readEngineUrl(env.TRANSLATION_URL ?? "")?.login)
    report("TRANSLATION_KEY", "cannot be set together with a user and a password in TRANSLATION_URL");
}

interface EngineAddress {
  readonly origin: string;
  readonly path: string;
  readonly query: string;
  /** `user:password` for a proxy in front of the engine. */
  readonly login: string | null;
}

/** Reads TRANSLATION_URL, whose path may be empty, or end with /v1 or /chat/completions. Null if it is not valid. */
export function readEngineUrl(text: string): EngineAddress | null {
  if (!/^\s*https?:\/\/[^#]+$/i.test(text) || !URL.canParse(text)) return null;
  const { origin, pathname, search: query, username, password } = new URL(text);
  // Such an @ ends a password with a / or a ?, whose beginning would be taken for the host.
  if ((pathname + query).includes("@")) return null;
  const base = pathname.replace(/\/+$/, "");
  const version = /\/v\d[^/]*(\/|$)/.test(base) ? "" : "/v1";
  const path = base.endsWith("/chat/completions") ? base : `${base}${version}/chat/completions`;
  try {
    return { origin, path, query, login: username || password ? decodeURIComponent(`${username}:${password}`) : null };
  } catch {
    return null;
  }
}
