import { ProgrammeFilesDocument } from "../../api/generated/programme.js";
import { locale, t } from "../../messages/messages.js";
import { Icon } from "../../parts/icon.js";
import { Problem } from "../../parts/problem.js";
import { useDownload } from "../../parts/use-download.js";
import { useQuery } from "../../parts/use-query.js";

interface ProgrammeDownloadProps {
  readonly conferenceId: string;
  readonly className?: string;
}

/** Downloads the programme as PDF, or as DOCX from a server that cannot write PDF. */
export function ProgrammeDownload({ conferenceId: id, className = "button is-plain" }: ProgrammeDownloadProps) {
  const [{ data }] = useQuery({ query: ProgrammeFilesDocument, variables: { id, locale: locale() } });
  const { run, isBusy, problem } = useDownload();
  const file = data?.conference?.programmeFiles[0];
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
        <Icon name="download" /> {t("programme.download", { format: file.format })}
      </button>
      <Problem message={problem} />
    </>
  );
}
