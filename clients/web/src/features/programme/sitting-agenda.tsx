import { type ReactNode, useEffect, useRef } from "react";
import { itemsOfSitting, unplacedItems } from "../../../../../common/programme.js";
import { AgendaWithSpeakersDocument } from "../../api/generated/presentations.js";
import { locale, t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { useQuery } from "../../parts/requests/use-query.js";
import { About, type PresentedItem } from "../presentation/about.js";
import { type Entry, hasSitting } from "./entries.js";

/** The buttons of the secretariat in an unfolded sitting. */
export interface AgendaTools {
  readonly ofItem: (item: PresentedItem, roundTableId: string) => ReactNode;
  readonly ofEmptyAgenda: (roundTableId: string) => ReactNode;
  readonly ofRoundTable: (roundTableId: string) => ReactNode;
}

interface SittingAgendaProps {
  readonly entry: Entry;
  readonly roundTableId: string;
  readonly version: string;
  readonly tools: AgendaTools | undefined;
}

/** The items of a sitting with their speakers and slides, and then those of its round table that have no sitting. */
export function SittingAgenda({ entry, roundTableId, version, tools }: SittingAgendaProps) {
  const { roundTable, error, reload } = useAgenda(roundTableId, version);
  if (!roundTable) return <Loading error={error} retry={reload} />;
  const { agendaItems, sittings } = roundTable;
  // The first sitting that the secretariat adds has the whole agenda also before it is saved.
  const own = hasSitting(entry) && sittings.length > 0 ? itemsOfSitting(roundTable, entry.id) : agendaItems;
  const unplaced = unplacedItems(roundTable);
  // The only item of a panel often has the title that stands above it.
  const isRepeated = agendaItems.length === 1 && own[0]?.title === entry.title && own[0].presentation !== null;
  const listOf = (items: readonly PresentedItem[]) => (
    <ol>
      {items.map((item) => (
        <li key={item.id}>
          {!isRepeated && (
            <h4 className="numbered">
              <span className="number">{item.position}.</span> <span dir="auto">{item.title}</span>
            </h4>
          )}
          {item.presentation && (
            <About presentation={item.presentation} title={item.title} knownForm={entry.isPanel ? "PANEL" : null} />
          )}
          {tools?.ofItem(item, roundTableId)}
        </li>
      ))}
    </ol>
  );
  return (
    <>
      {own.length > 0 && listOf(own)}
      {unplaced.length > 0 && <p className="small quiet">{t("programme.unplaced")}</p>}
      {unplaced.length > 0 && listOf(unplaced)}
      {own.length + unplaced.length === 0 && <p className="quiet">{t("programme.noItems")}</p>}
      {agendaItems.length === 0 && tools?.ofEmptyAgenda(roundTableId)}
    </>
  );
}

function useAgenda(id: string, version: string) {
  const [{ data, error, fetching, stale }, execute] = useQuery({
    query: AgendaWithSpeakersDocument,
    variables: { id, locale: locale() },
    requestPolicy: "cache-and-network",
  });
  const reload = (): void => execute({ requestPolicy: "network-only" });
  const loaded = useRef(version);
  // urql ignores a query that is already running, and its response may be older than the change.
  const isLoading = fetching || (stale && !error);
  useEffect(() => {
    if (isLoading || loaded.current === version) return;
    loaded.current = version;
    execute({ requestPolicy: "network-only" });
  }, [version, isLoading, execute]);
  return { roundTable: data?.roundTable, error, reload };
}
