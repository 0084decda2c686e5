import "./files.css";
import { useState } from "react";
import type { FileFormat, FileKind } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { saveResponse } from "../../parts/save-response.js";

interface DownloadsProps {
  readonly kind: FileKind;
  /** Stands instead of the name of the kind. */
  readonly title?: string;
  /** Files of other kinds are ignored. */
  readonly files: readonly { readonly kind: FileKind; readonly format: FileFormat; readonly path: string }[];
}

/** One button for each format of a document. A link would not send the access token. */
export function Downloads({ kind, title, files }: DownloadsProps) {
  const { session } = useApp();
  const [running, setRunning] = useState<readonly string[]>([]);
  const [hasFailed, setFailed] = useState(false);
  const download = async (path: string): Promise<void> => {
    if (running.includes(path)) return;
    setRunning((paths) => [...paths, path]);
    setFailed(false);
    try {
      await saveResponse(await session.fetch(path, { signal: AbortSignal.timeout(120_000) }));
    } catch {
      setFailed(true);
    }
    setRunning((paths) => paths.filter((one) => one !== path));
  };
  const formats = files.filter((file) => file.kind === kind);
  if (formats.length === 0) return null;
  const name = title ?? t(`fileKind.${kind}`);
  return (
    <div className="downloads">
      <span>
        <bdi>{name}</bdi>{" "}
        <span className="small quiet" role="status">
          {running.length > 0 && t("page.loading")}
        </span>
      </span>
      <span className="row-of-buttons">
        {formats.map(({ format, path }) => (
          <button
            key={format}
            type="button"
            className="button is-small"
            aria-label={t("files.download", { name, format })}
            onClick={() => void download(path)}
          >
            {format}
          </button>
        ))}
      </span>
      {hasFailed && <Problem message={t("files.failed")} />}
    </div>
  );
}
