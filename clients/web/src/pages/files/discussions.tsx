import { useState } from "react";
import { RoundTableDiscussionFilesDocument } from "../../api/generated/files.js";
import { Downloads } from "../../features/files/downloads.js";
import { locale, t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { useQuery } from "../../parts/requests/use-query.js";

interface DiscussionsProps {
  readonly roundTableId: string;
  readonly startsOpen: boolean;
}

/** The reports of the breakouts of a round table and the comments on its texts, in the order of the agenda. */
export function Discussions({ roundTableId: id, startsOpen }: DiscussionsProps) {
  const [isOpen, setOpen] = useState(startsOpen);
  const [{ data, error }, execute] = useQuery({
    query: RoundTableDiscussionFilesDocument,
    variables: { id, locale: locale() },
    requestPolicy: "network-only",
    pause: !isOpen,
  });
  const lines = (data?.roundTable?.agendaItems ?? []).flatMap(({ position: number, title, breakout, ...item }) => [
    ...(breakout ? [{ ...breakout, title: t("files.breakoutOn", { number, title }) }] : []),
    ...item.recommendations.flatMap(({ symbol, title, commentFiles, internalFiles }) => [
      { files: commentFiles, title: t("files.commentsOn", { symbol, title }) },
      { files: internalFiles, title: t("files.internalCommentsOn", { symbol, title }) },
    ]),
  ]);
  const shown = lines.filter(({ files }) => files.length > 0);
  if (startsOpen && !error && shown.length === 0) return null;
  return (
    <details className="discussions" open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t("files.discussions")}</summary>
      {shown.map(({ title, files }) => (
        <Downloads key={files[0]!.path} kind={files[0]!.kind} title={title} files={files} />
      ))}
      {data && shown.length === 0 && <p className="quiet">{t("files.noDiscussions")}</p>}
      {isOpen && !data && <Loading error={error} retry={execute} />}
    </details>
  );
}
