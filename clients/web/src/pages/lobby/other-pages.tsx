import type { HomeTasksQuery } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useTimes } from "../../parts/app-context.js";
import type { ConferencePhase } from "../../parts/round-table/conference-phase.js";
import { LinkRow } from "../../parts/link-list.js";
import type { Task } from "./find-task.js";
import type { Conference } from "./types.js";

interface OtherPagesProps {
  readonly conference: Conference;
  readonly phase: ConferencePhase;
  /** Null if it could not be loaded. */
  readonly asked: HomeTasksQuery["conference"];
  readonly task: Task | null;
}

/** The pages of the conference that have something to show, except the one to which the task leads. */
export function OtherPages({ conference, phase, asked, task }: OtherPagesProps) {
  const times = useTimes();
  const { consultations = [], followUp = [], bilateralRequests } = asked ?? {};
  const address = `/conference/${conference.id}`;
  const submitted = consultations.find(({ state, myAnswer }) => state === "OPEN" && myAnswer?.lastSubmittedAt);
  const isPublished = consultations.some(({ state }) => state === "PUBLISHED");
  const agreedCount = bilateralRequests?.filter(({ state }) => state === "ACCEPTED").length ?? 0;
  const hasTables = conference.sittings.some(({ bilateralTables, isCancelled }) => bilateralTables > 0 && !isCancelled);
  return (
    <ul className="link-list home-pages" aria-label={t("lobby.pages")}>
      {phase !== "after" && conference.conclusionsPublishedAt && (
        <LinkRow href={`${address}/conclusions`} icon="check" title={t("lobby.conclusions")} />
      )}
      {phase === "after" && conference.sittings.length > 0 && (
        <LinkRow href={`${address}/programme`} icon="calendar" title={t("home.programmeAndSlides")} />
      )}
      {consultations.length > 0 && task?.kind !== "ANSWER" && (
        <LinkRow href={`${address}/consultation`} icon="bars" title={t("desk.consultation")}>
          {submitted
            ? t("home.submitted", { at: times.moment(submitted.closesAt) })
            : isPublished && t("checklist.resultsPublished")}
        </LinkRow>
      )}
      {phase === "before" && bilateralRequests && hasTables && task?.kind !== "MEET" && (
        <LinkRow href={`${address}/programme#bilaterals`} icon="people" title={t("bilateral.title")}>
          {agreedCount > 0 && t("home.meetings", { count: agreedCount })}
        </LinkRow>
      )}
      {followUp.length > 0 && task?.kind !== "PLAN" && task?.kind !== "REPORT" && (
        <LinkRow href={`${address}/follow-up`} icon="list" title={t("followUp.title")} />
      )}
      <LinkRow href={`${address}/files`} icon="page" title={t("files.title")} />
      <LinkRow href="/search" icon="search" title={t("page.search")} />
    </ul>
  );
}
