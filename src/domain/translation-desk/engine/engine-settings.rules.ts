/** How to reach the program that translates. Do not log it: `authorization` is a secret. */
export interface EngineSettings {
  /** The whole address of the chat completions, without credentials. */
  readonly endpoint: string;
  /** The origin to which the words go, without credentials. The secretariat reads it before it turns the engine on. */
  readonly destination: string;
  /** Null lets a server with one model use that one. */
  readonly model: string | null;
  /** The value of the Authorization header; null if the engine needs none. */
  readonly authorization: string | null;
  /** How many requests one node sends at once. */
  readonly concurrency: number;
  /** The longest that one request takes, with the reading of its answer. */
  readonly timeoutMs: number;
}

interface EngineVariables {
  readonly TRANSLATION_URL?: string | undefined;
  readonly TRANSLATION_MODEL?: string | undefined;
  readonly TRANSLATION_KEY?: string | undefined;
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
    destination: address.origin,
    model: env.TRANSLATION_MODEL ?? null,
    authorization: env.TRANSLATION_KEY ? `Bearer ${env.TRANSLATION_KEY}` : basic,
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
  /** `user:password` for a proxy in front of the engine. */
  readonly login: string | null;
}

/** Reads TRANSLATION_URL, which may end with the host, with /v1 or with /chat/completions. Null if it is not valid. */
export function readEngineUrl(text: string): EngineAddress | null {
  if (!/^\s*https?:\/\/[^?#]+$/i.test(text) || !URL.canParse(text)) return null;
  const { origin, pathname, username, password } = new URL(text);
  // An @ in the path is the rest of a password with a slash, whose beginning would be taken for the host.
  if (pathname.includes("@")) return null;
  const base = pathname.replace(/\/+$/, "");
  const version = /\/v\d[^/]*(\/|$)/.test(base) ? "" : "/v1";
  const path = base.endsWith("/chat/completions") ? base : `${base}${version}/chat/completions`;
  try {
    return { origin, path, login: username || password ? decodeURIComponent(`${username}:${password}`) : null };
  } catch {
    return null;
  }
}
