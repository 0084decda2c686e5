import { useState } from "react";
import { DiscussionFilesDocument } from "../../api/generated/files.js";
import { locale, t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { Downloads } from "./downloads.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";

interface DiscussionDownloadsProps {
  /** That of the breakout or of the text. */
  readonly id: string;
  readonly kind: "BREAKOUT_REPORT" | "COMMENTS";
}

/** Asks for the files only when it is opened, so that the first idea or comment does not make every phone send a query. */
export const DiscussionDownloads = withErrorBoundary(function DiscussionDownloads({
  id,
  kind,
}: DiscussionDownloadsProps) {
  const [isOpen, setOpen] = useState(false);
  const [{ data, error }, execute] = useQuery({
    query: DiscussionFilesDocument,
    variables: { id, locale: locale() },
    // The cache can have the empty list of a text that had no comments yet.
    requestPolicy: "network-only",
    pause: !isOpen,
  });
  const node = data?.node;
  const files = node && ("files" in node ? node.files : "commentFiles" in node ? node.commentFiles : []);
  const internalFiles = node && "internalFiles" in node ? node.internalFiles : [];
  return (
    <details className="discussions" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t(`files.offer.${kind}`)}</summary>
      {files ? <Downloads kind={kind} files={files} /> : isOpen && <Loading error={error} retry={execute} />}
      <Downloads kind="INTERNAL_COMMENTS" files={internalFiles} />
    </details>
  );
});
