import { useEffect, useRef } from "react";
import { Link } from "wouter";
import { LobbyRoundTableDocument } from "../../api/generated/lobby.js";
import type { RoundTableState } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { isBetweenSplits, stateLabelOf } from "../../parts/round-table/round-table-state.js";
import { Empty } from "../../parts/empty.js";
import { Icon } from "../../parts/icon.js";
import { useQuery } from "../../parts/requests/use-query.js";
import type { RoundTable } from "./types.js";

interface RoundTablesProps {
  readonly roundTables: readonly RoundTable[];
  /** Grows whenever the lobby is loaded again. */
  readonly reloadCount: number;
}

/** The round tables that the user may enter, those in session first. */
export function RoundTables({ roundTables, reloadCount }: RoundTablesProps) {
  // The order stays while the page is open, so that no link moves when somebody is about to press it.
  const order = useRef<string[]>([]);
  for (const { id } of roundTables.toSorted((a, b) => weight(a) - weight(b)))
    if (!order.current.includes(id)) order.current.push(id);
  if (roundTables.length === 0) return <Empty title={t("lobby.noTable")}>{t("lobby.noTableWords")}</Empty>;
  return (
    <ul className="lobby-tables" aria-label={t("lobby.title")}>
      {roundTables
        .toSorted((a, b) => order.current.indexOf(a.id) - order.current.indexOf(b.id))
        .map((roundTable) => (
          <Card key={roundTable.id} roundTable={roundTable} reloadCount={reloadCount} />
        ))}
    </ul>
  );
}

const ORDER: readonly RoundTableState[] = ["OPEN", "SUSPENDED", "SCHEDULED", "CLOSED", "CANCELLED"];
const weight = (roundTable: RoundTable): number =>
  isBetweenSplits(roundTable) ? ORDER.length : ORDER.indexOf(roundTable.state);

function Card({ roundTable, reloadCount }: { readonly roundTable: RoundTable; readonly reloadCount: number }) {
  const { id, state, title, myAdmission } = roundTable;
  const { itemTitle, isVoting } = useProceedings(id, state === "OPEN", reloadCount);
  return (
    <li>
      <Link
        href={`/${myAdmission.standing === "OBSERVER" ? "hall" : "table"}/${id}`}
        className="lobby-table"
        data-state={state}
      >
        <span className="lobby-marks">
          <span className="state-mark" data-state={state}>
            {stateLabelOf(roundTable)}
          </span>
          {isVoting && <span className="state-mark is-voting">{t("lobby.voting")}</span>}
        </span>
        <strong dir="auto">{title}</strong>
        <span className="lobby-item" dir="auto">
          {state === "SCHEDULED" ? t("lobby.notOpenWords") : itemTitle}
          {isBetweenSplits(roundTable) && t("lobby.betweenSplits")}
        </span>
        <span className="lobby-enter">
          {t(myAdmission.mayPreside ? "lobby.asFacilitator" : `lobby.as.${myAdmission.standing}`)}
          <Icon name="forward" />
        </span>
      </Link>
    </li>
  );
}

interface Proceedings {
  readonly itemTitle: string | undefined;
  readonly isVoting: boolean;
}

/** Each round table in session has its own query, because the agendas of all could exceed the API's row limit. */
function useProceedings(id: string, isOpen: boolean, reloadCount: number): Proceedings {
  const [{ data, fetching, stale, error }, refetch] = useQuery({
    query: LobbyRoundTableDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
    pause: !isOpen,
  });
  const isLoading = fetching || (stale && !error);
  const loadedCount = useRef(reloadCount);
  // urql ignores a query that is already running, and its response may be older than the event.
  useEffect(() => {
    if (!isOpen || isLoading || loadedCount.current === reloadCount) return;
    loadedCount.current = reloadCount;
    refetch({ requestPolicy: "network-only" });
  }, [isOpen, isLoading, reloadCount, refetch]);
  const roundTable = isOpen ? data?.roundTable : undefined;
  return {
    itemTitle: roundTable?.agendaItems.find(({ state }) => state === "UNDER_DISCUSSION")?.title,
    isVoting: Boolean(roundTable?.ballots.nodes.length),
  };
}
