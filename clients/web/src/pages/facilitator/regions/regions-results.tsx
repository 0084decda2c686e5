import { useRef } from "react";
import { ItemPrioritiesDocument } from "../../../api/generated/priority-table.js";
import { usePriorityActions } from "../../../features/breakout/board/board-actions.js";
import { useShowsRanking } from "../../../features/breakout/board/board-ranking.js";
import { ActionMenu } from "../../../features/chair/action-menu.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import type { Item } from "../../../features/chair/types.js";
import { regionCount } from "../../../features/priority-table/regions.js";
import { PageTable, PriorityTable } from "../../../features/priority-table/shown-table.js";
import type { ChairCardsProps } from "../../../features/report-back/chair-cards.js";
import { ChairCards } from "../../../features/report-back/lazy-cards.js";
import { ofType } from "../../../live/event-subjects.js";
import { locale, t } from "../../../messages/messages.js";
import { useRoundTableQuery } from "../../../parts/requests/use-round-table-query.js";

interface RegionsResultsProps extends Pick<ChairCardsProps, "noteOnText"> {
  readonly item: Item;
}

/** What the regions have brought to an item of the plenary: their cards, or the joint table. */
export function RegionsResults({ item, noteOnText }: RegionsResultsProps) {
  const { conference } = useRoundTable().roundTable;
  const isBelowRanking = useShowsRanking();
  if (conference.regions.length === 0 && !item.showsPriorityTable) return null;
  const isCurrent = item.state === "UNDER_DISCUSSION";
  const showsTable = item.showsPriorityTable && isCurrent;
  if (item.regionsThatMet.length === 0) return showsTable ? <PriorityTable heading="h2" /> : <OwnTable item={item} />;
  return (
    <section className="regions-part">
      <Heading isBelowRanking={isBelowRanking} />
      {showsTable ? (
        <PriorityTable heading="h2" />
      ) : (
        <ChairCards itemId={item.id} heading={isBelowRanking ? "h3" : "h2"} noteOnText={noteOnText} key={item.id} />
      )}
      {!isCurrent && <OwnTable item={item} />}
    </section>
  );
}

/** A ranking of the plenary itself has the main heading and the menu. */
function Heading({ isBelowRanking }: { readonly isBelowRanking: boolean }) {
  const actions = usePriorityActions();
  const hiding = actions.find(({ name, lack }) => name === "hideRegions" && !lack);
  const title = useRef<HTMLHeadingElement>(null);
  const Title = isBelowRanking ? "h2" : "h1";
  return (
    <header className="lead">
      <Title tabIndex={-1} ref={title}>
        {t("brought.title")}
      </Title>
      {!isBelowRanking && <ActionMenu subject={t("stage.priorities")} actions={actions} />}
      {hiding && (
        <button type="button" className="button is-small" onClick={() => (title.current!.focus(), void hiding.run())}>
          {t("brought.backToCards")}
        </button>
      )}
    </header>
  );
}

/** The chair can look at the table of a split without putting it on the screens. */
function OwnTable({ item }: { readonly item: Item }) {
  const variables = { id: item.id, locale: locale() };
  const { data } = useRoundTableQuery(ItemPrioritiesDocument, variables, {
    changedBy: ofType(/^PriorityTableChanged/),
  });
  if (data?.node?.__typename !== "AgendaItem") return null;
  const table = data.node.priorityTable;
  if (!table) return item.showsPriorityTable && <PriorityTable heading="h2" />;
  return (
    <section className="regions-part">
      <h2>{t("priorities.ofRegions", { count: regionCount(table) })}</h2>
      <PageTable table={table} />
    </section>
  );
}
