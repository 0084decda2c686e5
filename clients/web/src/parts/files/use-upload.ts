import { useEffect, useRef, useState } from "react";
import { postFile } from "../../api/post-file.js";
import { loadRefusals, t } from "../../messages/messages.js";
import { errorMessage } from "../forms/action.js";
import { useApp, useTimes } from "../app-context.js";

const MAX_BYTES = 20 * 1024 * 1024;

type State =
  | { readonly kind: "sending"; readonly file: File; readonly share: number }
  /** `retried` is the file, if sending it again can help. */
  | { readonly kind: "failed"; readonly message: string; readonly retried?: File };

/** Sends one file at a time. Another file, `cancel` and the end of the component stop the upload. */
export function useUpload<Result>(path: string, onRead: (result: Result, file: File) => void) {
  const [{ session }, times] = [useApp(), useTimes()];
  const [state, setState] = useState<State | null>(null);
  const running = useRef<AbortController | null>(null);
  // The user can type while the file is on its way.
  const latest = useRef(onRead);
  latest.current = onRead;
  useEffect(() => () => running.current?.abort(), []);
  const cancel = (): void => {
    running.current?.abort();
    setState(null);
  };
  const fail = (message: string, retried?: File): void =>
    setState({ kind: "failed", message, ...(retried && { retried }) });
  const send = async ([file, ...others]: readonly File[]): Promise<void> => {
    if (!file) return;
    cancel();
    if (others.length > 0) return fail(t("upload.onlyOne"));
    if (file.size > MAX_BYTES) return fail(t("upload.tooLarge", { name: file.name }));
    const { signal } = (running.current = new AbortController());
    const onProgress = (share: number): void => void (signal.aborted || setState({ kind: "sending", file, share }));
    onProgress(0);
    void loadRefusals();
    // A folder, or a file that was saved again since it was chosen, would look like a failure of the network.
    const content = await file.arrayBuffer().catch(() => null);
    const response =
      content && (await postFile<Result>(session, { path, file: new Blob([content]), signal, onProgress }));
    if (response?.kind === "refused") await loadRefusals();
    if (signal.aborted) return;
    if (!response) return fail(t("upload.unreadable", { name: file.name }));
    if (response.kind === "unanswered") return fail(t("upload.unanswered"), file);
    if (response.kind === "done") {
      setState(null);
      return latest.current(response.result, file);
    }
    const { status, details, message } = response;
    if (status === 413 && !details["reason"]) return fail(t("upload.tooLargeForServer"));
    const isPassing =
      status >= 500 || status === 408 || status === 429 || details["reason"] === "TEXT_FILE_TOO_COMPLEX";
    fail(errorMessage(details.code ?? "", details, times, message), isPassing ? file : undefined);
  };
  return { state, cancel, send: (files: readonly File[]): void => void send(files) };
}
