import "./programme.css";
import { type ReactNode, useState } from "react";
import { Link } from "wouter";
import type { ProgrammeQuery } from "../../api/generated/types.js";
import { list, weekday, zoneName } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/action.js";
import { useTimes } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { findNextSitting, phaseOf } from "../../parts/next-sitting.js";
import { useNow } from "../../parts/use-now.js";
import { Empty } from "../../parts/empty.js";
import { groupByDay } from "./days.js";
import { CalendarDialog } from "./calendar-dialog.js";

export type Conference = NonNullable<ProgrammeQuery["conference"]>;
export type Sitting = Conference["sittings"][number];

interface ProgrammeProps {
  readonly conference: Conference;
  /** Buttons beside the heading. */
  readonly children?: ReactNode;
  /** Returns the buttons and remarks of a sitting. */
  readonly extraOf?: (sitting: Sitting) => ReactNode;
}

/** The sittings by day, in the time zone of the conference: only those where the user is expected, or all. */
export function Programme({ conference, children, extraOf }: ProgrammeProps) {
  const times = useTimes();
  const now = useNow();
  const { sittings, city, timeZone } = conference;
  const own = sittings.filter(({ isMine }) => isMine);
  // The secretariat is expected only at the sittings for everybody, so it begins with all of them.
  const [chosen, choose] = useState<"mine" | "all" | null>(null);
  const [isCalendarOpen, setCalendarOpen] = useState(false);
  const scope = chosen ?? (own.some(({ roundTable }) => roundTable) ? "mine" : "all");
  const next = findNextSitting(sittings, now);
  const days = groupByDay(scope === "mine" ? own : sittings, (at) => times.date(at));
  return (
    <div className="programme">
      <header className="programme-head">
        <div>
          <h1>{t("lobby.programme")}</h1>
          <p className="quiet">
            {t(city ? "programme.zone" : "programme.zoneWithoutCity", { city, zone: zoneName(timeZone) })}
          </p>
        </div>
        <div className="programme-tools">
          {own.length < sittings.length && <Scope scope={scope} onChoose={choose} />}
          <button type="button" className="button" onClick={() => setCalendarOpen(true)}>
            {t("calendar.title")}
          </button>
          {children}
        </div>
      </header>
      {next && scope === "mine" && <NextSitting sitting={next} now={now} />}
      {isCalendarOpen && (
        <ErrorBoundary onClose={() => setCalendarOpen(false)}>
          <CalendarDialog conferenceId={conference.id} onClose={() => setCalendarOpen(false)} />
        </ErrorBoundary>
      )}
      {days.length === 0 && <Empty title={t("programme.empty")}>{t("programme.emptyWords")}</Empty>}
      {days.map(({ date, sittings: ofDay }) => (
        <section key={date} className="programme-day" aria-labelledby={`day-${date}`}>
          <h2 id={`day-${date}`}>{date === null ? t("programme.noTime") : weekday(date)}</h2>
          <ol className="sheet">
            {ofDay.map((sitting) => (
              <SittingRow key={sitting.id} sitting={sitting} isNext={sitting.id === next?.id} now={now}>
                {extraOf?.(sitting)}
              </SittingRow>
            ))}
          </ol>
        </section>
      ))}
    </div>
  );
}

/** Returns the title of a sitting, or where the user has a bilateral meeting in it. */
const titleOf = ({ title, myBilateralTable: table }: Sitting): string =>
  table === null ? title : t("programme.bilateral", { table });

const SCOPES = ["mine", "all"] as const;

interface ScopeProps {
  readonly scope: "mine" | "all";
  readonly onChoose: (scope: "mine" | "all") => void;
}

/** Switches between the own sittings and all of them. */
function Scope({ scope, onChoose }: ScopeProps) {
  return (
    <div className="programme-scope" role="group" aria-label={t("programme.scope")}>
      {SCOPES.map((one) => (
        <button key={one} type="button" aria-pressed={one === scope} onClick={() => onChoose(one)}>
          {t(`programme.${one}`)}
        </button>
      ))}
    </div>
  );
}

/** Where the user has to be now, or next. */
function NextSitting({ sitting, now }: { readonly sitting: Sitting; readonly now: number }) {
  const times = useTimes();
  const { room, roundTable, startsAt } = sitting;
  return (
    <section className="programme-next" aria-labelledby="next-sitting">
      <p className="small">{t(phaseOf(sitting, now) === "now" ? "programme.nowForYou" : "programme.nextForYou")}</p>
      <h2 id="next-sitting" dir="auto">
        {titleOf(sitting)}
      </h2>
      <p>
        <strong>{times.start(startsAt!, now)}</strong>
        {room && (
          <>
            {" · "}
            <bdi>{room}</bdi>
          </>
        )}
      </p>
      {roundTable && (
        <Link className="button is-main" href={`/table/${roundTable.id}`}>
          {t("programme.enter")}
        </Link>
      )}
    </section>
  );
}

interface RowProps {
  readonly sitting: Sitting;
  /** Whether the user has to be there next. */
  readonly isNext: boolean;
  readonly now: number;
  readonly children: ReactNode;
}

function SittingRow({ sitting, isNext, now, children }: RowProps) {
  const times = useTimes();
  const { startsAt, endsAt, room, interpretation, roundTable, agendaItems, isCancelled } = sitting;
  const title = titleOf(sitting);
  const phase = phaseOf(sitting, now);
  const mark = isCancelled ? "cancelled" : phase === "now" ? "now" : isNext ? "next" : null;
  return (
    <li className="sitting" data-mark={mark ?? undefined} data-phase={phase}>
      <p className="sitting-time">
        {startsAt && <time dateTime={startsAt}>{times.timeOfDay(Date.parse(startsAt))}</time>}
        {endsAt && (
          <span className="quiet">
            <span className="unseen">{t("programme.until")} </span>
            <time dateTime={endsAt}>{times.timeOfDay(Date.parse(endsAt))}</time>
          </span>
        )}
      </p>
      <div className="sitting-what">
        <h3 dir="auto">{roundTable ? <Link href={`/table/${roundTable.id}`}>{title}</Link> : title}</h3>
        {agendaItems.length > 0 && (
          <ul className="small">
            {agendaItems.map((item) => (
              <li key={item.id}>
                <bdi>{item.title}</bdi>
              </li>
            ))}
          </ul>
        )}
      </div>
      <div className="sitting-where">
        {room && (
          <p>
            <bdi>{room}</bdi>
          </p>
        )}
        {interpretation.length > 0 && (
          <p className="small quiet">
            {t("programme.interpretation", {
              languages: list(interpretation.map((one) => enumLabel("language", one))),
            })}
          </p>
        )}
      </div>
      <div className="sitting-extra">
        {mark && <span className="state-mark">{t(`programme.${mark}`)}</span>}
        {children}
      </div>
    </li>
  );
}
