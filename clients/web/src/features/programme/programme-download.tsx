import { ProgrammeFilesDocument } from "../../api/generated/programme.js";
import { locale, t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { useQuery } from "../../parts/use-query.js";
import { DownloadButton } from "../files/download-button.js";

interface ProgrammeDownloadProps {
  readonly conferenceId: string;
  readonly className?: string;
}

/** Downloads the programme as PDF, or as DOCX from a server that cannot write PDF. */
export function ProgrammeDownload({ conferenceId: id, className = "button is-plain" }: ProgrammeDownloadProps) {
  const [{ data }] = useQuery({ query: ProgrammeFilesDocument, variables: { id, locale: locale() } });
  const file = data?.conference?.programmeFiles[0];
  if (!file) return null;
  return (
    <DownloadButton className={className} files={[file]}>
      <Icon name="download" /> {t("programme.download", { format: file.format })}
    </DownloadButton>
  );
}
