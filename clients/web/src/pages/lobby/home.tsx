import { useEffect, useState } from "react";
import { HomeTasksDocument } from "../../api/generated/lobby.js";
import { CalendarDialog } from "../../features/programme/calendar-dialog.js";
import { DayList } from "../../features/programme/day-list.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import type { ConferencePhase } from "../../parts/round-table/conference-phase.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Folded } from "../../parts/folded.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/frame/loading.js";
import { useNow } from "../../parts/use-now.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { Agreed } from "./agreed.js";
import { Desks } from "./desks.js";
import { findTask } from "./find-task.js";
import { Headline } from "./headline.js";
import { NextSitting } from "./next-sitting.js";
import { OtherPages } from "./other-pages.js";
import { RoundTables } from "./round-tables.js";
import { TaskCard } from "./task-card.js";
import type { Conference, Participation } from "./types.js";

/** Consultations, requests to meet and actions have no events. */
const REFRESH_SECONDS = 120;

interface HomeProps {
  readonly participation: Participation;
  readonly phase: ConferencePhase;
  /** Grows whenever the home page is loaded again. */
  readonly reloadCount: number;
}

/** Before the conference its one task and the programme lead, during it the round tables, and afterwards what was agreed. */
export function Home({ participation, phase, reloadCount }: HomeProps) {
  const { conference, delegation, translatedRoundTableIds } = participation;
  const [times, now] = [useTimes(), useNow()];
  const isMeeting = phase === "during";
  const variables = { id: conference.id, isMeeting };
  const { data, error, reload } = usePolledQuery(HomeTasksDocument, variables, isMeeting ? 0 : REFRESH_SECONDS);
  const { conclusionsPublishedAt } = conference;
  // The publication opens the follow-up.
  useEffect(() => void (conclusionsPublishedAt && reload()), [conclusionsPublishedAt, reload]);
  const asked = data?.conference ?? null;
  // Whoever belongs to the secretariat reads all answers, and gives none.
  const isMember = delegation?.kind === "MEMBER" && !participation.isSecretariat;
  const bilateralRequests = phase === "before" ? asked?.bilateralRequests : null;
  const task =
    asked &&
    findTask({ ...asked, isMember, bilateralRequests, number: conference.number }, now, (at) => times.date(at));
  const taskCard = task && delegation && <TaskCard task={task} conferenceId={conference.id} delegation={delegation} />;
  const deskIds = translatedRoundTableIds ?? [];
  const roundTables = <RoundTables roundTables={conference.roundTables} reloadCount={reloadCount} />;
  return (
    <>
      <Headline participation={participation} phase={phase} hasTask={Boolean(task)} />
      {phase === "before" && !data && <Loading error={error} retry={reload} />}
      {phase === "before" && taskCard}
      {phase === "before" && (data || error) && <Days conference={conference} />}
      {phase === "after" && <Agreed conference={conference} reloadCount={reloadCount} />}
      {isMeeting && <NextSitting conference={conference} />}
      {deskIds.length > 0 && (
        <ErrorBoundary>
          <Desks ids={deskIds} />
        </ErrorBoundary>
      )}
      {isMeeting && (conference.roundTables.length > 0 || deskIds.length === 0) && roundTables}
      {phase !== "before" && taskCard}
      {(data || error) && <OtherPages conference={conference} phase={phase} asked={asked} task={task} />}
      {!isMeeting && (data || error) && conference.roundTables.length > 0 && (
        <Folded key={phase} title={t("lobby.title")} startsOpen={phase === "before" && needsRoundTables(conference)}>
          {roundTables}
        </Folded>
      )}
    </>
  );
}

/** A chair prepares a round table there, and without a programme nothing else leads to one. */
const needsRoundTables = ({ roundTables, sittings }: Conference): boolean =>
  roundTables.some(({ myAdmission }) => myAdmission.mayPreside) || !sittings.some(({ roundTable }) => roundTable);

function Days({ conference }: { readonly conference: Conference }) {
  const [isCalendarOpen, setCalendarOpen] = useState(false);
  const close = (): void => setCalendarOpen(false);
  return (
    <section className="home-days" aria-labelledby="home-days">
      <header>
        <h2 id="home-days">{t("lobby.programme")}</h2>
        {conference.sittings.length > 0 && (
          <button type="button" className="button is-plain" onClick={() => setCalendarOpen(true)}>
            <Icon name="calendar" />
            {t("calendar.title")}
          </button>
        )}
      </header>
      <DayList conferenceId={conference.id} sittings={conference.sittings} />
      {isCalendarOpen && (
        <ErrorBoundary onClose={close}>
          <CalendarDialog conferenceId={conference.id} onClose={close} />
        </ErrorBoundary>
      )}
    </section>
  );
}
