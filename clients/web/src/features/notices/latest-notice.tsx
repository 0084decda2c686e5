import { useEffect, useState } from "react";
import { t } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";
import { useNoticeFeed } from "./notice-feed.js";
import { type BallotTimes, rowsOf, timeOfResult } from "./notice-list.js";
import { NoticeContent } from "./notice-row.js";
import { useReadMarks } from "./use-read-marks.js";

interface LatestNoticeProps {
  readonly conferenceId: string;
  readonly canVote: boolean;
  /** The ballot that the page shows. */
  readonly ballot: (BallotTimes & { readonly openedAt: string }) | undefined;
  /** Whether the chair is in another room, and can only write to those who vote. */
  readonly isChairAway?: boolean;
}

/** These tell people where to be, or that they are counted for something that has changed. */
const URGENT = [
  "ANNOUNCEMENT",
  "SITTINGS_CHANGED",
  "GROUP_FORMED",
  "GROUP_RETURNED",
  "COMMENT_EDITED",
  "IDEA_EDITED",
  "PRIORITY_REMOVED",
  "CHANGED_BY_STAFF",
  "PROPOSAL_ENDED",
];

/**
 * Shows the newest unread notice of these kinds, or of something said aloud. It waits while the user can vote, because
 * it would move what they are about to press, and while a result is new. What an absent chair announces during a vote
 * lies over the top of the page.
 */
export function LatestNotice({ conferenceId, canVote, ballot, isChairAway }: LatestNoticeProps) {
  const [state, feed] = useNoticeFeed();
  useEffect(() => feed.keepUnread(), [feed]);
  const isResultNew = useIsResultNew(ballot);
  const { markRead } = useReadMarks(feed);
  // A notice closes at once, also without a connection.
  const [closedIds, setClosedIds] = useState<readonly string[]>([]);
  const notice = rowsOf(state).find(
    ({ id, kind, isRead, spokenEntry }) => !isRead && !closedIds.includes(id) && (URGENT.includes(kind) || spokenEntry),
  );
  if (!notice) return null;
  const isOverlay =
    canVote && isChairAway && notice.kind === "ANNOUNCEMENT" && notice.createdAt > (ballot?.openedAt ?? "");
  if (!isOverlay && (canVote || isResultNew)) return null;
  const close = (): void => {
    setClosedIds([...closedIds, notice.id]);
    markRead(notice);
  };
  return (
    <div className="notice latest-notice" data-overlay={isOverlay || undefined}>
      <NoticeContent notice={notice} conferenceId={conferenceId} onFollow={close} />
      <button type="button" className="button is-small" onClick={close}>
        {t("page.close")}
      </button>
    </div>
  );
}

function useIsResultNew(ballot: BallotTimes | undefined): boolean {
  const { clock } = useApp();
  const [, renderAgain] = useState({});
  const left = timeOfResult(ballot, clock.now());
  useEffect(() => {
    if (left === 0) return;
    // At least once a second, because the clock can be corrected meanwhile.
    const timer = setTimeout(() => renderAgain({}), Math.min(left, 1_000));
    return () => clearTimeout(timer);
  });
  return left > 0;
}
