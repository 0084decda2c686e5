import { Discussion, useDiscussion } from "../../features/comments/discussion.js";
import { commentsIn } from "../../features/comments/threads.js";
import type { Viewer } from "../../features/delegation/viewer.js";
import { UnreadCount } from "../../features/unread/unread-mark.js";
import { t } from "../../messages/messages.js";

/** Counting needs no words of the text. */
const NO_WORDS = { originalLocale: "EN", paragraphs: [], original: [] } as const;

/** How many comments a text has, on the whole and on its paragraphs. */
export function CommentCount({ textId, viewer }: { readonly textId: string; readonly viewer: Viewer }) {
  const user = { participationId: viewer.participationId, delegationId: viewer.delegation.id, isStaff: false };
  return (
    <Discussion textId={textId} version={NO_WORDS} roundTable={viewer.roundTable} user={user}>
      <Count />
    </Discussion>
  );
}

function Count() {
  const { textId, threads } = useDiscussion();
  const count = [...threads.values()].flat().flatMap(commentsIn).length;
  if (count === 0) return null;
  return (
    <p className="to-text">
      {t("comments.count", { count })} <UnreadCount of={[{ id: textId }]} />
    </p>
  );
}
