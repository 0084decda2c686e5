export type EngineResult = (
  | { readonly text: string }
  | {
      readonly failure: EngineFailure;
      /** How long the engine has asked to be left alone. */
      readonly retryAfterMs?: number;
    }
) & {
  /** The model has thought before it answered, or instead of answering. */
  readonly hasThoughts?: true;
};

/** Why the engine gave no translation. It holds nothing of the text or the answer, so it can be logged and stored. */
export enum EngineFailure {
  UNREACHABLE = "UNREACHABLE",
  TLS_FAILED = "TLS_FAILED",
  TIMEOUT = "TIMEOUT",
  /** It loads its model, or has too many requests. */
  BUSY = "BUSY",
  /** The account at a paid service has no credit left. */
  QUOTA_USED_UP = "QUOTA_USED_UP",
  KEY_REFUSED = "KEY_REFUSED",
  UNKNOWN_MODEL = "UNKNOWN_MODEL",
  /** Something answers there, but not with chat completions. */
  WRONG_ADDRESS = "WRONG_ADDRESS",
  SERVER_ERROR = "SERVER_ERROR",
  /** The caller's signal has ended the request. */
  CANCELLED = "CANCELLED",
  TOO_LONG = "TOO_LONG",
  REQUEST_REFUSED = "REQUEST_REFUSED",
  UNUSABLE_ANSWER = "UNUSABLE_ANSWER",
  /** A number or a unit of time in the answer differs from the original. */
  OTHER_FIGURES = "OTHER_FIGURES",
}

const OF_ONE_TEXT = [
  EngineFailure.TOO_LONG,
  EngineFailure.REQUEST_REFUSED,
  EngineFailure.UNUSABLE_ANSWER,
  EngineFailure.OTHER_FIGURES,
];

/**
 * True: other texts would fail too, and this one is worth a retry later. False: the failure concerns only this text,
 * and the same request would have the same end until somebody changes the engine.
 */
export function concernsWholeEngine(failure: EngineFailure): boolean {
  return !OF_ONE_TEXT.includes(failure);
}

/**
 * Reads a response whose status is not 200. The programs and their versions wrap the message in different ways, and
 * llama.cpp reports a full context with 400 or 500, so this looks for words in the whole body.
 */
export function failureOfResponse(status: number, body: string): EngineFailure {
  if ([401, 403, 407].includes(status)) return EngineFailure.KEY_REFUSED;
  if (status === 402 || body.includes("insufficient_quota")) return EngineFailure.QUOTA_USED_UP;
  if ([429, 503].includes(status)) return EngineFailure.BUSY;
  if ([408, 504].includes(status)) return EngineFailure.TIMEOUT;
  if (status === 502) return EngineFailure.UNREACHABLE;
  if (status === 413 || FULL_CONTEXT.test(body)) return EngineFailure.TOO_LONG;
  if (status >= 500) return EngineFailure.SERVER_ERROR;
  if (NO_SUCH_MODEL.test(body)) return EngineFailure.UNKNOWN_MODEL;
  return [400, 422].includes(status) ? EngineFailure.REQUEST_REFUSED : EngineFailure.WRONG_ADDRESS;
}

/** A wrong header must not end machine translation for the rest of a meeting. */
const LONGEST_RETRY_AFTER_MS = 600_000;

/** Reads the header Retry-After, which has seconds or a date. Returns milliseconds; 0 if it is missing or invalid. */
export function readRetryAfter(header: string | null, now: number): number {
  const wait = /^\d+(\.\d+)?$/.test(header ?? "") ? Number(header) * 1_000 : Date.parse(header ?? "") - now;
  return wait > 0 ? Math.min(wait, LONGEST_RETRY_AFTER_MS) : 0;
}

const FULL_CONTEXT = /context[ _](size|length|window)|maximum model length|max_tokens.{0,40}too large/i;
const NO_SUCH_MODEL = /model.{0,200}(not[ _]found|does not exist|is required|is missing|field required)/i;
