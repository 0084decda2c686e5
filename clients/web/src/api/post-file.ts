import { pauseAfter } from "../../../sdk/store-timing.js";
import type { Session } from "./session.js";

export type FileResponse<Result> =
  | { readonly kind: "done"; readonly result: Result }
  /** `details` are the extensions of the error, with its `code` and `reason`. A proxy refuses without any. */
  | {
      readonly kind: "refused";
      readonly status: number;
      readonly details: Details;
      readonly message?: string | undefined;
    }
  | { readonly kind: "unanswered" };

type Details = Readonly<Record<string, unknown>> & { readonly code?: string };

interface Upload {
  readonly path: string;
  readonly file: Blob;
  readonly signal: AbortSignal;
  /** Gets the share that has been sent, from 0 to 1. */
  readonly onProgress: (share: number) => void;
}

/** How long an upload may make no progress, in milliseconds. It includes the time in which the server reads the file. */
const SILENCE_LIMIT = 120_000;
/** A server reads one file at a time, and turns away those that have waited too long. */
const MAX_ATTEMPTS = 5;

/** Posts a file to a route that answers with JSON. Never throws: a cancelled upload is `unanswered`. */
export async function postFile<Result>(session: Session, upload: Upload): Promise<FileResponse<Result>> {
  for (let attempt = 1; ; attempt += 1) {
    const response = await postOnce<Result>(session, upload);
    if (response.kind !== "refused" || response.status !== 503 || attempt === MAX_ATTEMPTS) return response;
    await new Promise((resolve) => setTimeout(resolve, pauseAfter(attempt)));
  }
}

async function postOnce<Result>(session: Session, upload: Upload): Promise<FileResponse<Result>> {
  try {
    const token = await session.token(false);
    let request = await send(upload, token);
    if (request.status === 401) {
      const renewed = await session.token(token === (await session.token(false)));
      if (renewed !== null) request = await send(upload, renewed);
    }
    const { status } = request;
    const body = request.response as { errors?: { message?: string; extensions?: Details }[] } | null;
    if (status === 200 && body) return { kind: "done", result: body as Result };
    const error = body?.errors?.[0];
    if (!error && status !== 413) return { kind: "unanswered" };
    return { kind: "refused", status, details: error?.extensions ?? {}, message: error?.message };
  } catch {
    return { kind: "unanswered" };
  }
}

/** `fetch` does not report the progress of an upload. */
function send({ path, file, signal, onProgress }: Upload, token: string | null): Promise<XMLHttpRequest> {
  signal.throwIfAborted();
  return new Promise((resolve) => {
    const request = new XMLHttpRequest();
    const abort = (): void => request.abort();
    let timer = setTimeout(abort, SILENCE_LIMIT);
    signal.addEventListener("abort", abort);
    request.upload.onprogress = ({ loaded, total }) => {
      clearTimeout(timer);
      timer = setTimeout(abort, SILENCE_LIMIT);
      onProgress(total === 0 ? 1 : loaded / total);
    };
    request.onloadend = () => {
      clearTimeout(timer);
      resolve(request);
    };
    request.open("POST", path);
    request.responseType = "json";
    request.setRequestHeader("content-type", "application/octet-stream");
    if (token) request.setRequestHeader("authorization", `Bearer ${token}`);
    request.send(file);
  });
}
