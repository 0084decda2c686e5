import { RequestError } from "../../platform/graphql/errors.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { readBody } from "../../platform/http/read-body.js";
import type { RouteRequest } from "../../platform/http/routes.js";
import { runLimited } from "../../platform/kernel/limited-process.js";
import { Overloaded, Semaphore } from "../../platform/kernel/semaphore.js";
import { REASONS } from "../../domain/error-reason.enums.js";
import type { FileContent } from "./file-content.js";
import { MAX_FILE_BYTES, READING_MEGABYTES, READING_SECONDS } from "./file-limits.js";
import type { FileProblem } from "./file-refused.js";
import type { FileText } from "./file-text.rules.js";
import type { Range } from "./find-body.rules.js";

/** What the process receives. Without a language, it returns the content of the file instead of its text. */
export interface FileTask {
  readonly bytes: Buffer;
  readonly locale: Locale | null;
  readonly chosen: Partial<Range>;
}

/** A server reads one file at a time. Waiting and reading together stay below the minute after which proxies give up. */
const reader = new Semaphore(1, 25_000);
const LIMITS = { seconds: READING_SECONDS, heapMegabytes: 0.75 * READING_MEGABYTES };

/** Returns the content of the Word or PDF file in the body of a request. Throws a `RequestError` with the reason. */
export function readUpload(request: RouteRequest): Promise<FileContent> {
  return readInProcess(request, null, {});
}

/** Like `readUpload()`, and finds the text in the content. `locale`: the language of the labels. */
export function readUploadedText(request: RouteRequest, locale: Locale, chosen: Partial<Range>): Promise<FileText> {
  return readInProcess(request, locale, chosen);
}

async function readInProcess<Result extends object>(
  { message }: RouteRequest,
  locale: Locale | null,
  chosen: Partial<Range>,
): Promise<Result> {
  const { socket } = message;
  const bytes = await readBody(message, MAX_FILE_BYTES);
  if (!bytes) throw fileError({ reason: "TEXT_FILE_TOO_LARGE" });
  const task: FileTask = { bytes, locale, chosen };
  const result = await reader.run(() => {
    if (socket.destroyed) throw new Overloaded(); // the client has stopped waiting
    return runLimited<Result | FileProblem>(new URL("./process/file.process.js", import.meta.url), task, LIMITS);
  });
  if (!result) throw fileError({ reason: "TEXT_FILE_TOO_COMPLEX" });
  if ("reason" in result) throw fileError(result);
  return result;
}

function fileError({ reason, detail }: FileProblem): RequestError {
  const code = reason.startsWith("TEXT_FILE_TOO_") ? "LIMIT_EXCEEDED" : "BAD_REQUEST";
  return new RequestError(code, detail ? `${REASONS[reason]} ${detail}` : REASONS[reason], { reason });
}
