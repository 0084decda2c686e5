import { type ReactNode, useMemo } from "react";
import { ChairRegionCardsDocument } from "../../api/generated/report-back.js";
import { t } from "../../messages/messages.js";
import { Loading } from "../../parts/frame/loading.js";
import { isLong } from "../../parts/round-table/topic-title.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { currentItem } from "../chair/shown.js";
import { FirstPriorities, RegionCard } from "./card.js";
import { type Card, cardsOf, titleOf } from "./cards.js";
import { Joining } from "./joining.js";
import { useCards } from "./use-cards.js";
import { type ChairsItem, useJoins } from "./use-joins.js";

export { ShowTableStep } from "./show-table-step.js";

export interface ChairCardsProps {
  readonly itemId: string;
  /** That of a region's name. */
  readonly heading: "h2" | "h3";
  /** Stands below the title of a text. */
  readonly noteOnText?: ((textId: string) => ReactNode) | undefined;
}

/** What the regions bring back, on the chair's page. The secretariat joins priorities here. */
export default function ChairCards(props: ChairCardsProps) {
  const { item, error, refetch } = useCards(ChairRegionCardsDocument, props.itemId);
  return item ? <Cards {...props} item={item} /> : <Loading error={error} retry={refetch} />;
}

function Cards({ item, heading, noteOnText }: ChairCardsProps & { readonly item: ChairsItem }) {
  const { roundTable, chooseText, mayPreside } = useRoundTable();
  const cards = useMemo(() => cardsOf(item), [item]);
  const joins = useJoins(item);
  const isCurrent = roundTable.state === "OPEN" && currentItem(roundTable)?.id === item.id;
  const canBeJoined = isCurrent && cards.filter(({ report }) => report).length > 1;
  const hasLongTitles = cards.some(({ priorities }) => priorities.some((priority) => isLong(titleOf(priority))));
  const list = (prioritiesOf: (card: Card) => ReactNode): ReactNode => (
    <ul className="brought-cards is-dense" data-long={hasLongTitles || undefined}>
      {cards.map((card) => (
        <RegionCard key={card.id} card={card} heading={heading} onOpenText={chooseText} noteOnText={noteOnText}>
          {prioritiesOf(card)}
        </RegionCard>
      ))}
    </ul>
  );
  if (canBeJoined && joins.mayJoin) return <Joining item={item} cards={cards} joins={joins} list={list} />;
  return (
    <>
      {list((card) => (
        <FirstPriorities card={card} />
      ))}
      {canBeJoined && mayPreside && <p className="quiet">{t("brought.secretariatJoins")}</p>}
    </>
  );
}
