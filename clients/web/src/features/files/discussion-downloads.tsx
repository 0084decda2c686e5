import { DiscussionFilesDocument } from "../../api/generated/files.js";
import { locale } from "../../messages/messages.js";
import { useQuery } from "../../parts/use-query.js";
import { Downloads } from "./downloads.js";

interface DiscussionDownloadsProps {
  /** That of the breakout or of the text. */
  readonly id: string;
  readonly kind: "BREAKOUT_REPORT" | "COMMENTS";
}

export default function DiscussionDownloads({ id, kind }: DiscussionDownloadsProps) {
  const [{ data }] = useQuery({
    query: DiscussionFilesDocument,
    variables: { id, locale: locale() },
    // The cache can have the empty list of a text that had no comments yet.
    requestPolicy: "cache-and-network",
  });
  const node = data?.node;
  if (!node) return null;
  return (
    <Downloads kind={kind} files={"files" in node ? node.files : "commentFiles" in node ? node.commentFiles : []} />
  );
}
