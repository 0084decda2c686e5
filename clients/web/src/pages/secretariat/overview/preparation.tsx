import { Link } from "wouter";
import { PreparationDocument, PreparedAgendasDocument } from "../../../api/generated/checklist.js";
import { DayList } from "../../../features/programme/day-list.js";
import { needingPlan } from "../../../features/planning/needs-plan.js";
import { ProgrammeDownload } from "../../../features/programme/programme-download.js";
import { locale, t } from "../../../messages/messages.js";
import { useTimes } from "../../../parts/app-context.js";
import { daysBetween } from "../../../parts/dates.js";
import { Icon } from "../../../parts/icon.js";
import { LoadingContent } from "../../../parts/frame/loading.js";
import { PlaceAndDays } from "../../../parts/time/place-and-days.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { AcceptCredentials } from "../delegations/accept-credentials.js";
import { OpenConference } from "../parts/open-conference.js";
import type { Conference } from "../parts/types.js";
import { Checklist, linkTo, REFRESH_SECONDS, type Step } from "./checklist.js";
import { preparationSteps } from "./preparation-steps.js";
import { type People, usePeople } from "./use-people.js";

/** The secretariat's first page until the opening. `today` is the date at the conference. */
export function Preparation({ conference, today }: { readonly conference: Conference; readonly today: string }) {
  const { id } = conference;
  const [{ data }] = useQuery({ query: PreparationDocument, variables: { id, locale: locale() } });
  return (
    <div className="leading">
      <header>
        <p className="quiet">
          <PlaceAndDays {...conference} />
        </p>
        <h1>{t("checklist.opensIn", { count: daysBetween(today, conference.startsOn) })}</h1>
      </header>
      <div>
        <PreparationList conference={conference} leads />
      </div>
      <aside aria-labelledby="checklist-days">
        <h2 id="checklist-days">{t("lobby.programme")}</h2>
        {/* All at once, so that no button moves away under a click. */}
        {data?.conference && (
          <>
            <DayList conferenceId={id} sittings={data.conference.sittings} />
            <ProgrammeDownload files={data.conference.programmeFiles} />
            <Link className="button is-plain" href={`/conference/${id}/announcements`}>
              <Icon name="comment" />
              {t("checklist.announce")}
            </Link>
            <OpenConference conference={conference} className="button is-plain" icon="now" />
          </>
        )}
      </aside>
    </div>
  );
}

interface PreparationListProps {
  readonly conference: Conference;
  /** Whether its next step has the filled button of the page. */
  readonly leads?: boolean;
}

export function PreparationList({ conference, leads = false }: PreparationListProps) {
  const { id } = conference;
  const times = useTimes();
  const { data, error, reload } = usePolledQuery(PreparationDocument, { id, locale: locale() }, REFRESH_SECONDS);
  const planned = data?.conference;
  const roundTables = planned?.roundTables.filter(({ state }) => state !== "CANCELLED");
  const ids = needingPlan(roundTables ?? []).map((roundTable) => roundTable.id);
  const agendas = usePolledQuery(PreparedAgendasDocument, { ids }, ids.length > 0 ? REFRESH_SECONDS : null);
  const { people, ...peopleLoading } = usePeople(id);
  if (!planned || !roundTables) return <LoadingContent error={error} retry={reload} />;
  if (!people) return <LoadingContent {...peopleLoading} />;
  if (ids.length > 0 && !agendas.data) return <LoadingContent error={agendas.error} retry={agendas.reload} />;
  const withAgenda = agendas.data?.nodes.filter(
    (node) => node?.__typename === "RoundTable" && node.agendaItems.length > 0,
  );
  const counts = Object.fromEntries(planned.mailRecipientCounts?.map(({ status, count }) => [status, count]) ?? []);
  const facts = {
    conferenceId: id,
    members: people.members,
    delegateCount: people.delegates.count,
    withoutCodeCount: planned.delegateWithoutCodeCount ?? 0,
    regionCount: planned.regions.length,
    roundTables: roundTables.map((roundTable) => ({
      ...roundTable,
      hasAgenda: Boolean(withAgenda?.some((node) => node?.id === roundTable.id)),
      hasSpeaker: roundTable.presentationSpeakerCount > 0,
    })),
    sittings: planned.sittings.filter(({ isCancelled }) => !isCancelled),
    consultations: planned.consultations,
    recipients: conference.hasMail ? counts : null,
  };
  const steps = preparationSteps(facts, times).map(({ title, link, ...step }): Step => ({
    ...step,
    title: t(title),
    stage: link?.label,
    ...(link && { action: linkTo(link.href, t(link.label), t(title)) }),
  }));
  if (conference.requiresCredentials) steps.push(credentialsStep(conference, people));
  return <Checklist conferenceId={id} label={t("checklist.preparation")} steps={steps} leads={leads} />;
}

function credentialsStep(conference: Conference, { pending, members }: People): Step {
  const [name, title] = ["credentials", t("checklist.credentials")];
  const words = t("checklist.examined", { done: members.count - pending.length, all: members.count });
  const show = linkTo(`/conference/${conference.id}/delegations`, t("checklist.show"), title);
  if (pending.length === 0) return { name, title, words, state: members.count > 0 ? "done" : "waiting", action: show };
  const action: Step["action"] = (className) => <AcceptCredentials conference={conference} className={className} />;
  return { name, title, words, state: "open", action };
}
