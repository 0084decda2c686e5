import "./file-drop.css";
import { type RefObject, useEffect, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { Problem } from "../problem.js";
import { useUpload } from "./use-upload.js";

interface FileDropProps<Result> {
  /** The route to which the file is posted. It must store nothing, because the user can repeat the request. */
  readonly path: string;
  /** The words of the button. */
  readonly label: string;
  /** The endings that the browser offers, such as ".docx,.pdf". The server decides what it reads. */
  readonly accept: string;
  readonly onRead: (result: Result, file: File) => void;
}

/**
 * Uploads a file that is chosen, or dropped anywhere on the page, and shows the progress or the refusal. Load it with the
 * messages "upload".
 */
export function FileDrop<Result>({ path, label, accept, onRead }: FileDropProps<Result>) {
  const { state, send, cancel } = useUpload(path, onRead);
  const button = useRef<HTMLButtonElement>(null);
  const chooser = useRef<HTMLInputElement>(null);
  const isDragging = useDroppedFiles(button, send);
  const step = (words: string, act: () => void) => (
    <button type="button" className="button is-small" onClick={() => (button.current!.focus(), act())}>
      {words}
    </button>
  );
  return (
    <div className="file-drop" data-dragging={isDragging || undefined}>
      <button type="button" className="button is-small" ref={button} onClick={() => chooser.current!.click()}>
        {label}
      </button>
      <input
        type="file"
        hidden
        ref={chooser}
        accept={accept}
        onChange={({ target }) => {
          send([...target.files!]);
          target.value = ""; // so that the same file can be chosen again after it was corrected
        }}
      />
      <p className="small quiet" aria-live="polite">
        {state?.kind === "sending"
          ? t(state.share < 1 ? "upload.sending" : "upload.reading", { name: state.file.name })
          : t("upload.hint")}
      </p>
      {state?.kind === "sending" && (
        <div>
          <progress
            key={state.share < 1 ? "sending" : "reading"}
            aria-label={state.file.name}
            {...(state.share < 1 && { value: state.share })}
          />
          {step(t("upload.cancel"), cancel)}
        </div>
      )}
      {state?.kind === "failed" && (
        <div>
          <Problem message={state.message} />
          {state.retried && step(t("page.tryAgain"), () => send([state.retried!]))}
        </div>
      )}
    </div>
  );
}

/** Returns whether files are being dragged over the page. A button that is hidden or behind a dialog takes none. */
function useDroppedFiles(button: RefObject<HTMLElement | null>, onDrop: (files: readonly File[]) => void): boolean {
  const [isDragging, setDragging] = useState(false);
  const latest = useRef(onDrop);
  latest.current = onDrop;
  useEffect(() => {
    const follow = (event: DragEvent): void => {
      const dialog = [...document.querySelectorAll("dialog[open]")].at(-1);
      if (event.defaultPrevented || !event.dataTransfer?.types.includes("Files")) return;
      if (!button.current?.offsetParent || dialog?.contains(button.current) === false) return;
      event.preventDefault();
      setDragging(event.type === "dragover");
      if (event.type !== "drop") return;
      button.current.focus();
      latest.current([...event.dataTransfer.files]);
    };
    const names = ["dragover", "dragleave", "drop"] as const;
    for (const name of names) document.addEventListener(name, follow);
    return () => names.forEach((name) => document.removeEventListener(name, follow));
  }, [button]);
  return isDragging;
}
