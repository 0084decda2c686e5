import { SecretariatBallotDocument } from "../../../api/generated/secretariat.js";
import type { SecretariatRoundTableQuery } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { stateLabelOf } from "../../../parts/round-table/round-table-state.js";
import { useApp, useFeedState, useTimes } from "../../../parts/app-context.js";
import { turnoutOf, turnoutSentence } from "../../../parts/ballot/turnout.js";
import { Countdown } from "../../../parts/time/countdown.js";
import { Icon } from "../../../parts/icon.js";
import { nameOf } from "../../../parts/names.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

export type RoundTable = NonNullable<SecretariatRoundTableQuery["roundTable"]>;

interface CellProps {
  readonly roundTable: RoundTable;
  /** Whether the sitting begins later. */
  readonly isPlanned: boolean;
}

/** What the overview shows of a round table beside its name. On a phone, `data-label` replaces the heading of the column. */
export function RoundTableCells({ roundTable, isPlanned }: CellProps) {
  const { state, speaker, presentCount } = roundTable;
  return (
    <>
      <td className="number" data-label={t("glance.presence")}>
        {(!isPlanned || presentCount > 0) && <Presence roundTable={roundTable} />}
      </td>
      <td>
        <span className="glance-item" dir="auto">
          <Item roundTable={roundTable} isPlanned={isPlanned} />
        </span>
      </td>
      <td data-label={t("glance.speaker")}>{state === "OPEN" && speaker && <bdi>{nameOf(speaker.delegation)}</bdi>}</td>
      <td>
        <Now roundTable={roundTable} isPlanned={isPlanned} />
      </td>
    </>
  );
}

function Presence({ roundTable: { presentCount, quorum } }: { readonly roundTable: RoundTable }) {
  return (
    <span className="fact" data-short={!quorum.isMet || undefined}>
      <Icon name={quorum.isMet ? "check" : "warning"} />
      {t("glance.present", { present: presentCount, base: quorum.baseCount })}
    </span>
  );
}

function Item({ roundTable: { agendaItems, state, startsAt }, isPlanned }: CellProps) {
  const times = useTimes();
  if (isPlanned && startsAt) return times.moment(startsAt);
  if (state === "SCHEDULED" || state === "CLOSED" || state === "CANCELLED") return enumLabel("tableState", state);
  return agendaItems.findLast((one) => one.state === "UNDER_DISCUSSION")?.title ?? t("glance.noItem");
}

function Now({ roundTable, isPlanned }: CellProps) {
  const { phase, upToDateUntil, ended, isBehind } = useFeedState();
  const { clock } = useApp();
  const times = useTimes();
  const { agendaItems, state, quorum, resumesAt } = roundTable;
  if (phase === "behind" || ended) {
    const at = times.clock(clock.now() - (performance.now() - upToDateUntil));
    return <span role="status">{t("connection.behind", { at })}</span>;
  }
  if (isBehind) return <span role="status">{t("connection.outdated")}</span>;
  const ballots = agendaItems.flatMap(({ recommendations }) => recommendations.flatMap((text) => text.ballots));
  const ballot = ballots.find((one) => one.state === "OPEN" || one.state === "LOCKING");
  if (ballot) return <OpenBallot id={ballot.id} />;
  if (ballots.some((one) => one.state === "CLOSED")) return t("glance.result");
  if (state === "SUSPENDED" && roundTable.splitItem && !roundTable.region) return t("split.meeting");
  if (state === "SUSPENDED")
    return resumesAt ? t("page.resumesAt", { at: times.start(resumesAt, clock.now()) }) : stateLabelOf(roundTable);
  if (!isPlanned && (state === "SCHEDULED" || state === "OPEN") && !quorum.isMet)
    return <span className="quiet">{t("glance.missing", { count: quorum.requiredCount - quorum.presentCount })}</span>;
  return state === "OPEN" ? <span className="quiet">{enumLabel("tableState", state)}</span> : null;
}

function OpenBallot({ id }: { readonly id: string }) {
  const { data } = useRoundTableQuery(
    SecretariatBallotDocument,
    { id },
    { changedBy: (event) => event.__typename === "BallotLockingEvent" && event.ballot.id === id },
  );
  const ballot = data?.ballot;
  return (
    <span className="glance-ballot number">
      <span className="state-mark is-voting">{t("lobby.voting")}</span>
      {ballot?.closesAt && <Countdown until={ballot.closesAt} label={t("glance.closes")} />}
      {ballot && (
        <span className="glance-turnout">
          {ballot.mode === "CONSENSUS"
            ? t("mode.CONSENSUS")
            : turnoutSentence(turnoutOf({ ...ballot, decision: null }, ballot.roundTable.seats))}
        </span>
      )}
    </span>
  );
}
