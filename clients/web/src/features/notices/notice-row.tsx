import { Link } from "wouter";
import { t } from "../../messages/messages.js";
import { useApp, useTimes } from "../../parts/app-context.js";
import { nameOf } from "../../parts/names.js";
import { OPENS_TEXT } from "../../parts/routes.js";
import type { Notice } from "./notice-list.js";

interface NoticeContentProps {
  readonly notice: Notice;
  readonly conferenceId: string;
  /** Called when the user follows the link. */
  readonly onFollow: () => void;
}

/** What a notice says. Its headline links to the place, unless the notice itself has the whole message. */
export function NoticeContent({ notice, conferenceId, onFollow }: NoticeContentProps) {
  const { comment, amendment, ballot, breakout, idea, proposal, announcement, sittings, sittingCount } = notice;
  const { spokenEntry } = notice;
  const text = (comment ?? amendment ?? proposal ?? ballot ?? spokenEntry)?.recommendation ?? notice.recommendation;
  const place = text ?? breakout;
  const quoted = comment ?? idea;
  const href = place
    ? `/table/${notice.roundTable!.id}/text/${place.id}${comment ? `#comment-${comment.id}` : idea ? `#idea-${idea.id}` : ""}`
    : spokenEntry
      ? `/table/${notice.roundTable!.id}`
      : `/conference/${conferenceId}/programme${notice.kind === "BILATERAL_REQUEST" ? "#bilaterals" : ""}`;
  return (
    <div className="notice-content">
      <strong>
        {announcement ? (
          headlineOf(notice)
        ) : (
          <Link href={href} state={place && OPENS_TEXT} onClick={onFollow}>
            {headlineOf(notice)}
          </Link>
        )}
      </strong>
      {spokenEntry && (
        <p>
          {t(`notices.spoken.${spokenEntry.kind}`)} · {t("text.enteredBy", { name: spokenEntry.enteredBy })}
        </p>
      )}
      {text && <span dir="auto">{text.title}</span>}
      {quoted && (
        <p className="notice-excerpt quiet" dir="auto" lang={quoted.locale?.toLowerCase()}>
          {quoted.body}
        </p>
      )}
      {proposal && (
        <>
          <p className="notice-excerpt quiet" dir="auto" lang={proposal.locale.toLowerCase()}>
            {proposal.text}
          </p>
          <p>
            {t(`notices.proposal.${proposal.lapseCause ?? "DECLINED"}`)} <bdi>{proposal.reason}</bdi>
          </p>
        </>
      )}
      {announcement && <AnnouncementText announcement={announcement} />}
      {sittings.map((sitting) => (
        <SittingLine key={sitting.id} sitting={sitting} />
      ))}
      {sittingCount > sittings.length && <p>{t("notices.moreSittings", { count: sittingCount - sittings.length })}</p>}
    </div>
  );
}

export function headlineOf({ kind, comment, amendment, requester, spokenEntry }: Notice): string {
  if (spokenEntry?.state === "TAKEN_BACK") return t("notices.takenBack");
  const delegation = amendment?.proposedBy ?? requester;
  return t(`notices.kind.${kind}`, { name: comment?.author.displayName ?? (delegation ? nameOf(delegation) : "") });
}

export function AnnouncementText({ announcement }: { readonly announcement: NonNullable<Notice["announcement"]> }) {
  const { text, textLocale } = announcement;
  return (
    <p className="announcement-text" lang={textLocale.toLowerCase()} dir={textLocale === "AR" ? "rtl" : "ltr"}>
      {text}
    </p>
  );
}

function SittingLine({ sitting }: { readonly sitting: Notice["sittings"][number] }) {
  const { clock } = useApp();
  const times = useTimes();
  const { title, startsAt, endsAt, room, isCancelled } = sitting;
  const start = startsAt ? times.start(startsAt, clock.now()) : t("notices.noTime");
  return (
    <p>
      <bdi>{title}</bdi>
      <br />
      <span className="quiet">
        {isCancelled
          ? t("notices.cancelled")
          : endsAt
            ? t("notices.period", { start, end: times.time(endsAt) })
            : start}
        {!isCancelled && room && (
          <>
            {" · "}
            <bdi>{room}</bdi>
          </>
        )}
      </span>
    </p>
  );
}
