import { type ReactNode, useState } from "react";
import type { FileFormat } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { saveResponse } from "../../parts/save-response.js";

interface DownloadButtonProps {
  /** The formats of one document. Without any, there is no button. */
  readonly files: readonly { readonly format: FileFormat; readonly path: string }[];
  readonly className?: string;
  readonly children: ReactNode;
}

/** Downloads a document as PDF, or as DOCX from a server that cannot write PDF. */
export function DownloadButton({ files, className, children }: DownloadButtonProps) {
  const { session } = useApp();
  const [state, setState] = useState<"ready" | "busy" | "failed">("ready");
  const file = files.find(({ format }) => format === "PDF") ?? files.find(({ format }) => format === "DOCX");
  if (!file) return null;
  const download = async (): Promise<void> => {
    if (state === "busy") return;
    setState("busy");
    try {
      await saveResponse(await session.fetch(file.path, { signal: AbortSignal.timeout(120_000) }));
      setState("ready");
    } catch {
      setState("failed");
    }
  };
  return (
    <>
      <button
        type="button"
        className={className}
        data-busy={state === "busy" || undefined}
        onClick={() => void download()}
      >
        {children}
      </button>
      {state === "failed" && <Problem message={t("files.failed")} />}
    </>
  );
}
