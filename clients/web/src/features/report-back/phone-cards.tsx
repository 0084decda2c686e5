import { RegionCardsDocument } from "../../api/generated/report-back.js";
import { SHORT_SPREAD } from "../../live/round-table-feed.js";
import { t } from "../../messages/messages.js";
import { withErrorBoundary } from "../../parts/error-boundary.js";
import { Loading } from "../../parts/loading.js";
import { FirstPriorities, RegionCard } from "./card.js";
import { cardsOf } from "./cards.js";
import { useCards } from "./use-cards.js";

interface PhoneCardsProps {
  readonly itemId: string;
  readonly read: (textId: string) => void;
}

/** What the regions bring back, on the delegate page. */
export const PhoneCards = withErrorBoundary(function PhoneCards({ itemId, read }: PhoneCardsProps) {
  const { item, error, refetch } = useCards(RegionCardsDocument, itemId, SHORT_SPREAD);
  if (!item) return <Loading error={error} retry={refetch} />;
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
