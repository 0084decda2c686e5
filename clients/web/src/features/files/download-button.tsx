import type { ReactNode } from "react";
import type { FileFormat } from "../../api/generated/types.js";
import { Problem } from "../../parts/problem.js";
import { useDownload } from "../../parts/files/use-download.js";

interface DownloadButtonProps {
  /** The formats of one document. Without any, there is no button. */
  readonly files: readonly { readonly format: FileFormat; readonly path: string }[];
  readonly className?: string;
  readonly children: ReactNode;
}

/** Downloads a document as PDF, or as DOCX from a server that cannot write PDF. */
export function DownloadButton({ files, className, children }: DownloadButtonProps) {
  const { run, isBusy, problem } = useDownload();
  const file = files.find(({ format }) => format === "PDF") ?? files.find(({ format }) => format === "DOCX");
  if (!file) return null;
  return (
    <>
      <button
        type="button"
        className={className}
        aria-disabled={isBusy}
        data-busy={isBusy || undefined}
        onClick={() => run(file.path)}
      >
        {children}
      </button>
      <Problem message={problem} />
    </>
  );
}
