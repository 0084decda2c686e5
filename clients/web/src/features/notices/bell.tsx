import "./notices.css";
import { type MouseEvent, useEffect, useState } from "react";
import { number } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useApp, useTimes } from "../../parts/app-context.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { Problem } from "../../parts/problem.js";
import type { MenuNotices } from "../../parts/frame/status-strip.js";
import { Empty } from "../../parts/empty.js";
import { useNoticeFeed } from "./notice-feed.js";
import { type Notice, rowsOf } from "./notice-list.js";
import { NoticeContent } from "./notice-row.js";
import { useReadMarks } from "./use-read-marks.js";

interface BellProps {
  readonly conferenceId: string;
  /** The list closes when a ballot opens, so that it does not cover it. */
  readonly ballotId?: string | undefined;
}

/** The button with the number of unread notices. It opens their list. */
export function Bell({ conferenceId, ballotId }: BellProps) {
  const [{ unreadCount }] = useNoticeFeed();
  const [isOpen, setOpen] = useState(false);
  useEffect(() => {
    if (ballotId) setOpen(false);
  }, [ballotId]);
  const label = unreadCount ? t("notices.button", { count: unreadCount }) : t("notices.title");
  return (
    <div className="bell-place">
      <button type="button" className="bell" aria-haspopup="dialog" aria-label={label} onClick={() => setOpen(true)}>
        <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
          <path d="M4.5 17.5h15l-2-3V10a5.5 5.5 0 0 0-11 0v4.5zM10 21h4" />
        </svg>
        {Boolean(unreadCount) && <span className="bell-count number">{number(unreadCount!)}</span>}
      </button>
      {isOpen && <NoticesDialog conferenceId={conferenceId} onClose={() => setOpen(false)} />}
    </div>
  );
}

/** The same as the bell, for the person's menu of `StatusStrip`. */
export function useMenuNotices(conferenceId: string): MenuNotices {
  const [{ unreadCount }] = useNoticeFeed();
  const [isOpen, setOpen] = useState(false);
  const label = unreadCount ? t("notices.button", { count: unreadCount }) : t("notices.title");
  const open = ({ currentTarget }: MouseEvent<HTMLElement>): void => {
    // The dialog gives the focus back when it closes, and this entry is hidden by then.
    currentTarget.closest("details")?.querySelector("summary")?.focus();
    setOpen(true);
  };
  return {
    count: Boolean(unreadCount) && (
      <span className="notice-count number" role="img" aria-label={label}>
        {number(unreadCount!)}
      </span>
    ),
    entry: (
      <button type="button" className="button" aria-haspopup="dialog" onClick={open}>
        {label}
      </button>
    ),
    dialog: isOpen && <NoticesDialog conferenceId={conferenceId} onClose={() => setOpen(false)} />,
  };
}

function NoticesDialog({ conferenceId, onClose }: { readonly conferenceId: string; readonly onClose: () => void }) {
  const [state, feed] = useNoticeFeed();
  const { markRead, problem } = useReadMarks(feed);
  useEffect(() => feed.open(), [feed]);
  const rows = rowsOf(state);
  const { next, error } = state;
  const actions = (
    <>
      <button type="button" className="button" onClick={onClose}>
        {t("page.close")}
      </button>
      {rows[0] && (
        <button type="button" className="button" onClick={() => markRead(rows[0]!, true)}>
          {t("notices.markAll")}
        </button>
      )}
    </>
  );
  return (
    <Dialog title={t("notices.title")} onClose={onClose} actions={actions}>
      <ul className="notice-rows">
        {rows.map((notice) => (
          <Row key={notice.id} notice={notice} conferenceId={conferenceId} markRead={markRead} onLeave={onClose} />
        ))}
      </ul>
      {(next === undefined || error) && <Loading error={error} retry={() => feed.load(next)} />}
      {next === null && rows.length === 0 && <Empty title={t("notices.none")}>{t("notices.noneWords")}</Empty>}
      {next && !error && (
        <button type="button" className="button" onClick={() => feed.load(next)}>
          {t("notices.older")}
        </button>
      )}
      <Problem message={problem} />
    </Dialog>
  );
}

interface RowProps {
  readonly notice: Notice;
  readonly conferenceId: string;
  readonly markRead: (notice: Notice) => void;
  readonly onLeave: () => void;
}

function Row({ notice, conferenceId, markRead, onLeave }: RowProps) {
  const { clock } = useApp();
  const times = useTimes();
  const { isRead, createdAt, roundTable } = notice;
  const mark = (): void => void (isRead || markRead(notice));
  const follow = (): void => {
    mark();
    onLeave();
  };
  return (
    <li data-unread={!isRead || undefined}>
      <NoticeContent notice={notice} conferenceId={conferenceId} onFollow={follow} />
      {/* The button stays, so that it keeps the focus. */}
      <button
        type="button"
        className="notice-mark"
        aria-disabled={isRead}
        aria-label={t(isRead ? "notices.isRead" : "notices.mark")}
        title={t(isRead ? "notices.isRead" : "notices.mark")}
        onClick={mark}
      >
        <Icon name="check" />
      </button>
      <p className="small quiet">
        {!isRead && <span className="notice-new">{t("notices.new")}</span>}
        {times.start(createdAt, clock.now())}
        {roundTable && (
          <>
            {" · "}
            <bdi>{roundTable.title}</bdi>
          </>
        )}
      </p>
    </li>
  );
}
