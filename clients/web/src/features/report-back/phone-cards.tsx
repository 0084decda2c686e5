import { RegionCardsDocument } from "../../api/generated/report-back.js";
import { SHORT_SPREAD } from "../../live/round-table-feed.js";
import { locale, t } from "../../messages/messages.js";
import { useFeed } from "../../parts/app-context.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";
import { Loading } from "../../parts/frame/loading.js";
import { useRoundTableQuery } from "../../parts/requests/use-round-table-query.js";
import { FirstPriorities, RegionCard } from "./card.js";
import { cardsOf } from "./cards.js";
import { changesCards } from "./use-cards.js";

interface PhoneCardsProps {
  readonly itemId: string;
  readonly read: (textId: string) => void;
}

/** What the regions bring back, on the delegate page. */
export const PhoneCards = withErrorBoundary(function PhoneCards({ itemId, read }: PhoneCardsProps) {
  const variables = { id: useFeed().roundTableId, locale: locale() };
  const options = { changedBy: changesCards, spread: SHORT_SPREAD };
  const { data, error, refetch } = useRoundTableQuery(RegionCardsDocument, variables, options);
  const item = data?.roundTable?.currentAgendaItem;
  if (item?.id !== itemId) return <Loading error={error} retry={refetch} />;
  return (
    <section className="brought">
      <h2>{t("brought.title")}</h2>
      <ul className="brought-cards">
        {cardsOf(item).map((card) => (
          <RegionCard key={card.id} card={card} heading="h3" onOpenText={read}>
            <FirstPriorities card={card} />
          </RegionCard>
        ))}
      </ul>
    </section>
  );
});
