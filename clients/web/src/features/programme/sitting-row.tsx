import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import { list } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon } from "../../parts/icon.js";
import { nameOf } from "../../parts/names.js";
import { phaseOf } from "../../parts/time/next-sitting.js";
import type { Entry } from "./entries.js";
import { type AgendaTools, SittingAgenda } from "./sitting-agenda.js";

interface SittingRowProps {
  readonly entry: Entry;
  /** Whether the user has to be there now or next. */
  readonly isNext: boolean;
  readonly now: number;
  /** The agenda is loaded again when it changes. */
  readonly version: string;
  readonly tools: AgendaTools | undefined;
  readonly children: ReactNode;
}

/** A sitting. That of a round table unfolds to its items, and begins so while the user has to be there. */
export function SittingRow({ entry, isNext, now, version, tools, children }: SittingRowProps) {
  const { roundTable, isCancelled, meeting } = entry;
  const mark = isCancelled ? "cancelled" : phaseOf(entry, now) === "now" ? "now" : isNext ? "next" : null;
  const isExpectedNow = isNext && mark === "now";
  const [isOpen, setOpen] = useState(isExpectedNow);
  const title = <bdi>{entry.title}</bdi>;
  return (
    <li className="sitting" data-mark={mark ?? undefined}>
      <Time entry={entry} />
      <div className="sitting-what">
        <h3>
          {roundTable ? (
            <button type="button" aria-expanded={isOpen} onClick={() => setOpen(!isOpen)}>
              {title} <Icon name="down" />
            </button>
          ) : (
            title
          )}
        </h3>
        <p className="small quiet">
          {mark && <span className="state-mark">{t(`programme.${mark}`)}</span>} <Facts entry={entry} />
        </p>
      </div>
      {children && <div className="sitting-extra">{children}</div>}
      {meeting && (
        <p className="sitting-meeting">
          <strong>{t("programme.meetingWith", { delegation: nameOf(meeting.delegation) })}</strong>{" "}
          <span className="small">{t("bilateral.table", { table: meeting.table! })}</span>
        </p>
      )}
      {roundTable && isOpen && (
        <div className="sitting-agenda">
          <ErrorBoundary>
            <SittingAgenda entry={entry} roundTableId={roundTable.id} version={version} tools={tools} />
          </ErrorBoundary>
          <p className="row-of-buttons">
            <Link
              className={isExpectedNow && !tools ? "button is-main" : "button is-small"}
              href={`/table/${roundTable.id}`}
            >
              {t("programme.enter")}
            </Link>
            {tools?.ofRoundTable(roundTable.id)}
          </p>
        </div>
      )}
    </li>
  );
}

function Time({ entry: { startsAt, endsAt } }: Pick<SittingRowProps, "entry">) {
  const times = useTimes();
  if (!startsAt) return null;
  return (
    <p className="sitting-time">
      <time dateTime={startsAt}>{times.timeOfDay(Date.parse(startsAt))}</time>
      {endsAt && (
        <span className="small quiet">
          <span className="unseen">{t("programme.until")} </span>
          <time dateTime={endsAt}>{times.timeOfDay(Date.parse(endsAt))}</time>
        </span>
      )}
    </p>
  );
}

function Facts({ entry: { isPanel, room, interpretation } }: Pick<SittingRowProps, "entry">) {
  const languages = list(interpretation.map((locale) => enumLabel("language", locale)));
  const facts = [
    isPanel && t("presentationForm.PANEL"),
    room,
    languages && t("programme.interpretation", { languages }),
  ].filter(Boolean);
  return facts.map((fact, index) => (
    <span key={index}>
      {index > 0 && " · "}
      <bdi>{fact}</bdi>
    </span>
  ));
}
