import { useEffect, useMemo } from "react";
import { Link } from "wouter";
import { SecretariatRoundTableDocument, SecretariatTranslationsDocument } from "../../../api/generated/secretariat.js";
import type { SecretariatTranslationsQuery } from "../../../api/generated/types.js";
import { FeedProvider, useFeedState } from "../../../parts/app-context.js";
import { useDialogs } from "../../../parts/forms/dialog.js";
import { Icon } from "../../../parts/icon.js";
import { useRoundTableFeed } from "../../../parts/requests/use-round-table-feed.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";
import { locale, t } from "../../../messages/messages.js";
import { causeOf } from "../../../parts/failure.js";
import { useRoundTableData } from "../../../parts/requests/use-round-table-data.js";
import { AppointmentsDialog } from "../parts/appointments-dialog.js";
import { type RoundTable, RoundTableCells } from "./round-table-cells.js";
import type { shareSubscription } from "./share-subscription.js";
import { isDue, type Sitting } from "./tasks.js";
import { ReopenButton } from "../../../features/structure/reopen-button.js";

/** A round table as the tasks and the wall need it. */
export type WatchedSitting = Sitting & { readonly isOnWall: boolean; readonly isSplit: boolean };

interface RowProps {
  readonly id: string;
  /** The conference, if the user may appoint chairs. */
  readonly appointsIn: string | null;
  /** True for the secretariat, until the conclusions are published. */
  readonly mayReopen: boolean;
  /** Whether a vote can open only on texts with checked translations. */
  readonly needsTranslations: boolean;
  readonly now: number;
  /** The subscription that all rows share. */
  readonly transport: ReturnType<typeof shareSubscription>;
  readonly onChange: (sitting: WatchedSitting) => void;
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

function Row({ id, appointsIn, mayReopen, needsTranslations, now, onChange }: RowProps) {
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
        <td colSpan={6}>{error ? causeOf(error) : t("page.loading")}</td>
      </tr>
    );
  const name = nameOfRoundTable(roundTable);
  const isPlanned = roundTable.state === "SCHEDULED" && !isDue(roundTable, now);
  return (
    <tr>
      <th scope="row">
        <bdi>{name}</bdi>
      </th>
      <RoundTableCells roundTable={roundTable} isPlanned={isPlanned} />
      <td>
        <div className="glance-actions">
          {mayReopen && roundTable.state === "CLOSED" && (
            <ReopenButton kind="roundTable" id={id} name={name} className="button is-small" />
          )}
          {mayReopen && roundTable.state === "CANCELLED" && (
            <ReopenButton kind="cancelled" id={id} name={name} className="button is-small" />
          )}
          {appointsIn && (
            <button
              type="button"
              className="button is-plain"
              title={t("appointment.open")}
              aria-label={`${t("appointment.open")} ${name}`}
              onClick={() =>
                openDialog((close) => (
                  <AppointmentsDialog conferenceId={appointsIn} roundTableId={id} name={name} onClose={close} />
                ))
              }
            >
              <Icon name="people" />
            </button>
          )}
          <Link className="button is-plain" href={`/table/${id}`} aria-label={t("glance.enter", { table: name })}>
            <Icon name="forward" />
          </Link>
        </div>
      </td>
    </tr>
  );
}

const nameOfRoundTable = ({ region, title }: RoundTable): string => region?.name ?? title;

function sittingOf(roundTable: RoundTable, translations: SecretariatTranslationsQuery | undefined): WatchedSitting {
  const isSplit = roundTable.splitItem !== null;
  const texts = translations?.roundTable?.agendaItems.flatMap(({ recommendations }) => recommendations) ?? [];
  return {
    id: roundTable.id,
    name: nameOfRoundTable(roundTable),
    state: roundTable.state,
    startsAt: roundTable.startsAt,
    isOnWall: roundTable.region !== null && (isSplit || roundTable.state === "OPEN"),
    isSplit,
    // The secretariat runs the regions of a split.
    hasChair: roundTable.presidingOfficer !== null || isSplit || roundTable.meetsOnlyInSplits,
    hasAgenda: roundTable.agendaItems.length > 0,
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
