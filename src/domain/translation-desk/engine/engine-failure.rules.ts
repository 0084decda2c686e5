/** Why the engine gave no translation. It holds nothing of the text or the answer, so it can be logged and stored. */
export enum EngineFailure {
  UNREACHABLE = "UNREACHABLE",
  TLS_FAILED = "TLS_FAILED",
  TIMEOUT = "TIMEOUT",
  /** It loads its model, or has too many requests. */
  BUSY = "BUSY",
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
}

const OF_ONE_TEXT = [EngineFailure.TOO_LONG, EngineFailure.REQUEST_REFUSED, EngineFailure.UNUSABLE_ANSWER];

/**
 * True: other texts would fail too, and this one is worth a retry later. False: the failure concerns only this text,
 * and the same request would have the same end.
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
  if ([429, 503].includes(status)) return EngineFailure.BUSY;
  if ([408, 504].includes(status)) return EngineFailure.TIMEOUT;
  if (status === 502) return EngineFailure.UNREACHABLE;
  if (status === 413 || FULL_CONTEXT.test(body)) return EngineFailure.TOO_LONG;
  if (status >= 500) return EngineFailure.SERVER_ERROR;
  if (NO_SUCH_MODEL.test(body)) return EngineFailure.UNKNOWN_MODEL;
  return [400, 422].includes(status) ? EngineFailure.REQUEST_REFUSED : EngineFailure.WRONG_ADDRESS;
}

const FULL_CONTEXT = /context[ _](size|length|window)|maximum model length|max_tokens.{0,40}too large/i;
const NO_SUCH_MODEL = /model.{0,200}(not[ _]found|does not exist|is required|is missing|field required)/i;
