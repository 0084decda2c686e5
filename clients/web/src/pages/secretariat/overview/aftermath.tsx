import { Link } from "wouter";
import { AftermathDocument, PlenaryAttendanceDocument } from "../../../api/generated/checklist.js";
import type { AftermathQuery } from "../../../api/generated/types.js";
import { DownloadButton } from "../../../features/files/download-button.js";
import { ReopenButton } from "../../../features/structure/reopen-button.js";
import { list } from "../../../messages/formats.js";
import { locale, t } from "../../../messages/messages.js";
import { useTimes } from "../../../parts/app-context.js";
import { hasMet } from "../../../parts/round-table/conference-phase.js";
import { Icon } from "../../../parts/icon.js";
import { LinkRow, RowWords } from "../../../parts/link-list.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { PlaceAndDays } from "../../../parts/time/place-and-days.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import type { Conference } from "../parts/types.js";
import { Checklist, linkTo, REFRESH_SECONDS, type Step } from "./checklist.js";

type Results = NonNullable<AftermathQuery["conference"]>;

/** With more texts, the next steps would lie below the screen. */
const SHOWN_TEXTS = 6;

/** The secretariat's first page after the conference. It leads to the conclusions, the report and the follow-up. */
export function Aftermath({ conference }: { readonly conference: Conference }) {
  const { id } = conference;
  const times = useTimes();
  const { data, error, reload } = usePolledQuery(AftermathDocument, { id, locale: locale() }, REFRESH_SECONDS);
  const results = data?.conference;
  if (!results) return <LoadingContent error={error} retry={reload} />;
  const publishedAt = results.conclusionsPublishedAt && times.moment(results.conclusionsPublishedAt);
  const steps = [conclusionsStep(results, publishedAt), reportStep(results), followUpStep(results)];
  if (conference.state !== "CLOSED") steps.push(closingStep(id));
  return (
    <div className="leading">
      <header>
        <p className="quiet">
          <PlaceAndDays {...conference} />
        </p>
        <h1>{t("lobby.ended")}</h1>
      </header>
      <Checklist conferenceId={id} label={t("aftermath.title")} steps={steps} />
      <aside aria-labelledby="aftermath-files">
        <h2 id="aftermath-files">{t("files.title")}</h2>
        <Records results={results} />
        <Link className="button is-plain" href={`/conference/${id}/announcements`}>
          <Icon name="comment" />
          {t("checklist.announce")}
        </Link>
        <Link className="button is-plain" href="/search">
          <Icon name="search" />
          {t("page.search")}
        </Link>
        {conference.state === "CLOSED" && !publishedAt && (
          <ReopenButton kind="conference" id={id} name={conference.title} className="button is-plain" />
        )}
        <p className="small quiet">{t("aftermath.nextEdition")}</p>
      </aside>
    </div>
  );
}

function conclusionsStep({ id, recommendations }: Results, publishedAt: string | null): Step {
  const [name, title] = ["conclusions", t("lobby.conclusions")];
  const { totalCount: count, nodes: texts } = recommendations;
  if (publishedAt) {
    const action = linkTo(`/conference/${id}/conclusions`, t("checklist.show"), title);
    return { name, title, state: "done", words: t("conclusions.published", { at: publishedAt }), action };
  }
  if (count === 0) return { name, title, state: "waiting", words: t("conclusions.empty") };
  const unchecked = texts.filter(({ currentVersion }) => currentVersion.languages.some(({ isChecked }) => !isChecked));
  const warning = unchecked.length > 0 ? ` · ${t("task.many.TRANSLATE", { count: unchecked.length })}` : "";
  return {
    name,
    title,
    state: "open",
    words: t("aftermath.unpublished", { count }) + warning,
    action: linkTo(`/conference/${id}/texts/conclusions`, t("conclusions.publish"), title),
    details: (
      <ul className="checklist-texts">
        {texts.slice(0, SHOWN_TEXTS).map((text) => (
          <li key={text.id}>
            <bdi>{text.title}</bdi>
            <bdi className="small quiet">{list(text.originRegions.map((region) => region.name))}</bdi>
          </li>
        ))}
        {count > SHOWN_TEXTS && <li className="quiet">{t("aftermath.more", { count: count - SHOWN_TEXTS })}</li>}
      </ul>
    ),
  };
}

const plenaryOf = ({ roundTables }: Results): Results["roundTables"][number] | undefined =>
  roundTables.find((roundTable) => roundTable.kind === "PLENARY" && hasMet(roundTable));

/** The server does not know whether the report was sent, so the step gets no tick. Without a plenary, each round table has its own. */
function reportStep(results: Results): Step {
  const [plenary, title] = [plenaryOf(results), t("aftermath.report")];
  const download: Step["action"] = (className) => (
    <DownloadButton className={className} files={plenary?.reportFiles ?? []}>
      {t("aftermath.download")}
      <span className="unseen">: {title}</span>
      <Icon name="download" />
    </DownloadButton>
  );
  const action = plenary ? download : linkTo(`/conference/${results.id}/files`, t("checklist.show"), title);
  return { name: "report", title, state: "waiting", words: t("aftermath.reportWords"), action };
}

function followUpStep({ id, number, followUp }: Results): Step {
  const [name, title] = ["follow-up", t("followUp.title")];
  const progress = followUp.find((edition) => edition.number === number)?.progress;
  if (!progress) return { name, title, state: "waiting", words: t("aftermath.noFollowUp") };
  const acting = progress.reduce((sum, { actingCountryCount }) => sum + actingCountryCount, 0);
  const all = progress.reduce((sum, { countryCount }) => sum + countryCount, 0);
  return {
    name,
    title,
    state: acting === all ? "done" : "open",
    words: t("aftermath.acting", { acting, all }),
    action: linkTo(`/conference/${id}/follow-up`, t("aftermath.follow"), title),
  };
}

function closingStep(conferenceId: string): Step {
  const title = t("desk.closeConference");
  const action = linkTo(`/conference/${conferenceId}/set-up`, t("desk.setUp"), title);
  return { name: "closing", title, state: "waiting", words: t("closing.effect"), action };
}

function Records({ results }: { readonly results: Results }) {
  const files = `/conference/${results.id}/files`;
  const slidesCount = results.roundTables.reduce((sum, roundTable) => sum + roundTable.slidesCount, 0);
  const plenary = plenaryOf(results);
  const attendance = plenary?.files.filter(({ kind }) => kind === "ATTENDANCE");
  const [{ data }] = useQuery({
    query: PlenaryAttendanceDocument,
    variables: { id: plenary?.id ?? "" },
    pause: !plenary,
  });
  const count = data?.roundTable?.attendanceRecord.totalAttendedCount;
  return (
    <ul className="link-list">
      {attendance && (
        <li>
          <DownloadButton files={attendance}>
            <RowWords title={t("fileKind.ATTENDANCE")}>
              {count ? t("aftermath.attendance", { count }) : "\u00a0"}
            </RowWords>
            <Icon name="download" />
          </DownloadButton>
        </li>
      )}
      <LinkRow href={files} title={t("aftermath.records")}>
        {t("aftermath.roundTables", { count: results.roundTables.filter(hasMet).length })}
      </LinkRow>
      {slidesCount > 0 && (
        <LinkRow href={`${files}#slides`} title={t("aftermath.slides")}>
          {t("aftermath.files", { count: slidesCount })}
        </LinkRow>
      )}
    </ul>
  );
}
