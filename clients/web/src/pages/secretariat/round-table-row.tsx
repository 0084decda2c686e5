import { useEffect, useMemo } from "react";
import { Link } from "wouter";
import {
  SecretariatBallotDocument,
  SecretariatRoundTableDocument,
  SecretariatTranslationsDocument,
} from "../../api/generated/secretariat.js";
import type { SecretariatRoundTableQuery, SecretariatTranslationsQuery } from "../../api/generated/types.js";
import { FeedProvider, useApp, useFeedState, useTimes } from "../../parts/app-context.js";
import { enumLabel } from "../../parts/action.js";
import { Countdown } from "../../parts/countdown.js";
import { useDialogs } from "../../parts/dialog.js";
import { Icon } from "../../parts/icon.js";
import { nameOf } from "../../parts/names.js";
import { useRoundTableFeed } from "../../parts/use-round-table-feed.js";
import { useRoundTableQuery } from "../../parts/use-round-table-query.js";
import { locale, t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { useRoundTableData } from "../../parts/use-round-table-data.js";
import { AppointmentsDialog } from "./appointments-dialog.js";
import type { shareSubscription } from "./share-subscription.js";
import { isDue, type Sitting } from "./tasks.js";

type RoundTable = NonNullable<SecretariatRoundTableQuery["roundTable"]>;

interface RowProps {
  readonly id: string;
  /** The conference, if the user may appoint chairs. */
  readonly appointsIn: string | null;
  /** Whether a vote can open only on texts with checked translations. */
  readonly needsTranslations: boolean;
  readonly now: number;
  /** The subscription that all rows share. */
  readonly transport: ReturnType<typeof shareSubscription>;
  readonly onChange: (sitting: Sitting) => void;
}

/**
 * One round table. Each row loads its own, because a single query for all would exceed the API's row limit.
 */
export function RoundTableRow(props: RowProps) {
  const feed = useRoundTableFeed(SecretariatRoundTableDocument, props.id, {}, props.transport);
  if (!feed) return null;
  return (
    <FeedProvider value={feed}>
      <Row {...props} />
    </FeedProvider>
  );
}

/** Events after which texts can lack other translations. */
const CHANGES_TEXTS = new Set([
  "TranslationFiledEvent",
  "RecommendationRevisedEvent",
  "RecommendationProposedEvent",
  "RecommendationReceivedEvent",
  "RecommendationsMergedEvent",
  "DecisionDeclaredEvent",
]);

function Row({ id, appointsIn, needsTranslations, now, onChange }: RowProps) {
  const openDialog = useDialogs();
  const { error } = useFeedState();
  const data = useRoundTableData(SecretariatRoundTableDocument, "cache-first");
  const { data: translations } = useRoundTableQuery(
    SecretariatTranslationsDocument,
    { id, locale: locale() },
    { changedBy: (event) => CHANGES_TEXTS.has(event.__typename), pause: !needsTranslations },
  );
  const roundTable = data?.roundTable;
  const sitting = useMemo(
    () => (roundTable && (translations || !needsTranslations) ? sittingOf(roundTable, translations) : null),
    [roundTable, translations, needsTranslations],
  );
  useEffect(() => {
    if (sitting) onChange(sitting);
  }, [sitting, onChange]);
  if (!roundTable)
    return (
      <tr>
        <td colSpan={5}>{error ? causeOf(error) : t("page.loading")}</td>
      </tr>
    );
  const name = nameOfRoundTable(roundTable);
  const isPlanned = roundTable.state === "SCHEDULED" && !isDue(roundTable, now);
  return (
    <tr>
      <th scope="row">
        <bdi>{name}</bdi>
        {appointsIn && (
          <button
            type="button"
            className="button is-small is-plain"
            onClick={() =>
              openDialog((close) => (
                <AppointmentsDialog conferenceId={appointsIn} roundTableId={id} name={name} onClose={close} />
              ))
            }
          >
            {t("appointment.open")}
            <span className="unseen"> {name}</span>
          </button>
        )}
      </th>
      <td className="number">{(!isPlanned || roundTable.presentCount > 0) && <Presence roundTable={roundTable} />}</td>
      <td dir="auto">
        <Item roundTable={roundTable} isPlanned={isPlanned} />
      </td>
      <td className="quiet">
        <Now roundTable={roundTable} isPlanned={isPlanned} />
      </td>
      <td>
        <Link className="glance-enter" href={`/table/${id}`} aria-label={t("glance.enter", { table: name })}>
          <Icon name="forward" />
        </Link>
      </td>
    </tr>
  );
}

const nameOfRoundTable = ({ region, title }: RoundTable): string => region?.name ?? title;

function sittingOf(roundTable: RoundTable, translations: SecretariatTranslationsQuery | undefined): Sitting {
  const texts = translations?.roundTable?.agendaItems.flatMap(({ recommendations }) => recommendations) ?? [];
  return {
    id: roundTable.id,
    name: nameOfRoundTable(roundTable),
    state: roundTable.state,
    startsAt: roundTable.startsAt,
    hasChair: roundTable.presidingOfficer !== null,
    quorum: roundTable.quorum,
    untranslated: texts
      .filter(({ state }) => state === "PROPOSED" || state === "UNDER_CONSIDERATION")
      .map(({ id, title, currentVersion: { languages } }) => ({
        id,
        title,
        missing: languages
          .filter((one) => one.conformity === null || one.conformity === "DRAFT")
          .map((one) => one.locale),
      }))
      .filter(({ missing }) => missing.length > 0),
  };
}

function Presence({ roundTable: { presentCount, quorum } }: { readonly roundTable: RoundTable }) {
  return (
    <span className="fact" data-short={!quorum.isMet || undefined}>
      <Icon name={quorum.isMet ? "check" : "warning"} />
      {t("glance.present", { present: presentCount, base: quorum.baseCount })}
    </span>
  );
}

interface CellProps {
  readonly roundTable: RoundTable;
  /** Whether the sitting begins later. */
  readonly isPlanned: boolean;
}

function Item({ roundTable: { agendaItems, state, startsAt }, isPlanned }: CellProps) {
  const times = useTimes();
  if (isPlanned && startsAt) return times.moment(startsAt);
  if (state === "SCHEDULED" || state === "CLOSED" || state === "CANCELLED") return enumLabel("tableState", state);
  return agendaItems.findLast((one) => one.state === "UNDER_DISCUSSION")?.title ?? t("glance.noItem");
}

function Now({ roundTable, isPlanned }: CellProps) {
  const { phase, upToDateUntil, ended } = useFeedState();
  const { clock } = useApp();
  const times = useTimes();
  const { agendaItems, state, quorum, speaker, resumesAt } = roundTable;
  if (phase === "behind" || ended) {
    const at = times.clock(clock.now() - (performance.now() - upToDateUntil));
    return <span role="status">{t("connection.behind", { at })}</span>;
  }
  const ballots = agendaItems.flatMap(({ recommendations }) => recommendations.flatMap((text) => text.ballots));
  const ballot = ballots.find((one) => one.state === "OPEN" || one.state === "LOCKING");
  if (ballot) return <OpenBallot id={ballot.id} />;
  if (ballots.some((one) => one.state === "CLOSED")) return t("glance.result");
  if (state === "SUSPENDED")
    return resumesAt
      ? t("page.resumesAt", { at: times.start(resumesAt, clock.now()) })
      : enumLabel("tableState", state);
  if (state === "OPEN" && speaker) return t("glance.floor", { name: nameOf(speaker.delegation) });
  if (!isPlanned && (state === "SCHEDULED" || state === "OPEN") && !quorum.isMet)
    return t("glance.missing", { count: quorum.requiredCount - quorum.presentCount });
  return state === "OPEN" ? enumLabel("tableState", state) : null;
}

function OpenBallot({ id }: { readonly id: string }) {
  const { data } = useRoundTableQuery(
    SecretariatBallotDocument,
    { id },
    { changedBy: (event) => event.__typename === "BallotLockingEvent" && event.ballot.id === id },
  );
  const ballot = data?.ballot;
  if (!ballot) return t("page.loading");
  return (
    <span className="number">
      {t("tally.voted", { voted: ballot.turnout.voted, eligible: ballot.turnout.eligible })}{" "}
      {ballot.closesAt && <Countdown until={ballot.closesAt} label={t("glance.closes")} />}
    </span>
  );
}
