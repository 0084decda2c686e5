import type { FileFormat } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { DownloadButton } from "../files/download-button.js";

interface ProgrammeDownloadProps {
  readonly files: readonly { readonly format: FileFormat; readonly path: string }[];
  readonly className?: string;
}

/** Downloads the programme as PDF, or as DOCX from a server that cannot write PDF. */
export function ProgrammeDownload({ files: [file], className = "button is-plain" }: ProgrammeDownloadProps) {
  if (!file) return null;
  return (
    <DownloadButton className={className} files={[file]}>
      <Icon name="download" /> {t("programme.download", { format: file.format })}
    </DownloadButton>
  );
}
