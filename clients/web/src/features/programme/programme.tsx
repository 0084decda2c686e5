import "./programme.css";
import { type ReactNode, useState } from "react";
import { shortWeekday, weekday, zoneName } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import { Empty } from "../../parts/empty.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { findNextSitting } from "../../parts/time/next-sitting.js";
import { useNow } from "../../parts/use-now.js";
import { CalendarDialog } from "./calendar-dialog.js";
import { type Day, groupByDay } from "./days.js";
import { type Conference, dayToShow, entriesOf, type Entry, withDay } from "./entries.js";
import { Icon } from "../../parts/icon.js";
import { DownloadButton } from "../files/download-button.js";
import { ProgrammeDownload } from "./programme-download.js";
import type { AgendaTools } from "./sitting-agenda.js";
import { SittingRow } from "./sitting-row.js";
import { useAskedDay } from "./use-asked-day.js";

interface ProgrammeProps {
  readonly conference: Conference;
  /** The bilateral meetings, which stand beside the sittings or below them. */
  readonly children: ReactNode;
  readonly tools?: ProgrammeTools;
}

/** The buttons of the secretariat. */
interface ProgrammeTools extends AgendaTools {
  readonly ofDay: (date: string | null) => ReactNode;
  readonly ofEntry: (entry: Entry) => ReactNode;
}

/** The sittings of one day, in the time zone of the conference: only those where the user is expected, or all. */
export function Programme({ conference, children, tools }: ProgrammeProps) {
  const times = useTimes();
  const now = useNow();
  const { city, timeZone } = conference;
  const entries = entriesOf(conference);
  const [asked, ask] = useAskedDay();
  const [chosenScope, chooseScope] = useState<boolean | null>(null);
  // Whoever plans the programme, or is expected at no round table, begins with all sittings.
  const showsAll = chosenScope ?? (Boolean(tools) || !entries.some(({ isMine, roundTable }) => isMine && roundTable));
  const days = withDay(
    groupByDay(entries, (at) => times.date(at)),
    asked,
    conference,
  );
  const day = dayToShow(days, asked, now);
  const shown = day?.sittings.filter(({ isMine }) => showsAll || isMine) ?? [];
  const next = findNextSitting(
    days.flatMap(({ sittings }) => sittings),
    now,
  );
  return (
    <div className="programme">
      <header className="programme-head">
        <h1>{t("lobby.programme")}</h1>
        <p className="small quiet">
          {city ? t("programme.cityTime", { city }) : t("programme.zoneWithoutCity", { zone: zoneName(timeZone) })}
        </p>
      </header>
      <div className="programme-day">
        {day && <DaySwitch days={days} shown={day} onChoose={ask} />}
        <div className="programme-tools">
          {entries.some(({ isMine }) => !isMine) && <Scope showsAll={showsAll} onChoose={chooseScope} />}
          {tools?.ofDay(day?.date ?? null)}
        </div>
        {!day && <Empty title={t("programme.empty")}>{t("programme.emptyWords")}</Empty>}
        {day && shown.length === 0 && (
          <p className="quiet">{t(showsAll ? "programme.freeDay" : "programme.freeForYou")}</p>
        )}
        <ol className="programme-rows">
          {shown.map((entry) => (
            <SittingRow
              key={entry.id}
              entry={entry}
              isNext={entry === next}
              now={now}
              version={conference.liveCursors.join()}
              tools={tools}
            >
              {tools?.ofEntry(entry)}
            </SittingRow>
          ))}
        </ol>
      </div>
      <div className="programme-side">
        <TakeAway conference={conference} />
        <ErrorBoundary>{children}</ErrorBoundary>
      </div>
    </div>
  );
}

interface DaySwitchProps {
  readonly days: readonly Day<Entry>[];
  readonly shown: Day<Entry>;
  readonly onChoose: (date: string | null) => void;
}

function DaySwitch({ days, shown, onChoose }: DaySwitchProps) {
  const hasChoice = days.length > 1;
  return (
    <>
      {hasChoice && (
        <div className="programme-switch is-days" role="group" aria-label={t("programme.days")}>
          {days.map(({ date }) => (
            <button key={date} type="button" aria-pressed={date === shown.date} onClick={() => onChoose(date)}>
              {date === null ? t("programme.noTime") : shortWeekday(date)}
            </button>
          ))}
        </div>
      )}
      <h2 className={hasChoice ? "unseen" : undefined}>
        {shown.date === null ? t("programme.noTime") : weekday(shown.date)}
      </h2>
    </>
  );
}

/** Switches between the own sittings and all of them. */
function Scope({ showsAll, onChoose }: { readonly showsAll: boolean; readonly onChoose: (showsAll: boolean) => void }) {
  return (
    <div className="programme-switch" role="group" aria-label={t("programme.scope")}>
      <button type="button" aria-pressed={!showsAll} onClick={() => onChoose(false)}>
        {t("programme.mine")}
      </button>
      <button type="button" aria-pressed={showsAll} onClick={() => onChoose(true)}>
        {t("programme.all")}
      </button>
    </div>
  );
}

/** The programme as a calendar and as a file. */
function TakeAway({ conference }: Pick<ProgrammeProps, "conference">) {
  const { id: conferenceId, programmeFiles, internalFiles } = conference;
  const [isCalendarOpen, setCalendarOpen] = useState(false);
  const close = (): void => setCalendarOpen(false);
  return (
    <div className="programme-take-away">
      <button type="button" className="button" onClick={() => setCalendarOpen(true)}>
        {t("calendar.title")}
      </button>
      <ProgrammeDownload files={programmeFiles} className="button" />
      <DownloadButton files={internalFiles.filter(({ kind }) => kind === "INTERNAL_PROGRAMME")} className="button">
        <Icon name="download" /> {t("fileKind.INTERNAL_PROGRAMME")}
      </DownloadButton>
      {isCalendarOpen && (
        <ErrorBoundary onClose={close}>
          <CalendarDialog conferenceId={conferenceId} onClose={close} />
        </ErrorBoundary>
      )}
    </div>
  );
}
