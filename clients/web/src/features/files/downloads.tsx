import "./files.css";
import type { FileFormat, FileKind } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { useDownload } from "../../parts/files/use-download.js";

interface DownloadsProps {
  readonly kind: FileKind;
  /** Stands instead of the name of the kind. */
  readonly title?: string;
  /** Files of other kinds are ignored. */
  readonly files: readonly { readonly kind: FileKind; readonly format: FileFormat; readonly path: string }[];
}

/** One button for each format of a document. */
export function Downloads({ kind, title, files }: DownloadsProps) {
  const { run, isBusy, problem } = useDownload();
  const formats = files.filter((file) => file.kind === kind);
  if (formats.length === 0) return null;
  const name = title ?? t(`fileKind.${kind}`);
  return (
    <div className="downloads">
      <span>
        <bdi>{name}</bdi>{" "}
        <span className="small quiet" role="status">
          {isBusy && t("page.loading")}
        </span>
      </span>
      <span className="row-of-buttons">
        {formats.map(({ format, path }) => (
          <button
            key={format}
            type="button"
            className="button is-small"
            aria-label={t("files.download", { name, format })}
            onClick={() => run(path)}
          >
            {format}
          </button>
        ))}
      </span>
      <Problem message={problem} />
    </div>
  );
}
