import "./wall.css";
import "./card-step.css";
import type { ReactNode } from "react";
import { errorOf } from "../../live/stores.js";
import { t } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Loading } from "../../parts/frame/loading.js";
import { RegionCard } from "./region-card.js";
import { CARDS_ON_PAGE, isLoaded, type WallState } from "./use-wall.js";

interface WallProps {
  readonly wall: WallState;
  /** Whether the viewer may take steps and appoint leads in all regions. */
  readonly mayLead: boolean;
  /** Further cards, after those of the regions that meet. */
  readonly children?: ReactNode;
}

/** Regions side by side, each with its step and its content. */
export function Wall({ wall, mayLead, children }: WallProps) {
  const { cards, count, page, setPage } = wall;
  const pageCount = Math.ceil(count / CARDS_ON_PAGE);
  if (count === 0) return null;
  return (
    <>
      <div className="wall">
        {cards.map((card) => (
          <ErrorBoundary key={card.id}>
            {isLoaded(card) ? (
              <RegionCard loaded={card} wall={wall} mayLead={mayLead} />
            ) : (
              <div className="wall-card is-loading">
                <Loading error={errorOf(card.store.getState().problem)} retry={card.store.reload} />
              </div>
            )}
          </ErrorBoundary>
        ))}
        {children}
      </div>
      {pageCount > 1 && (
        <p className="row-of-buttons">
          {Array.from({ length: pageCount }, (_, index) => (
            <button
              key={index}
              type="button"
              className="button is-small"
              aria-pressed={index === page}
              onClick={() => setPage(index)}
            >
              {t("wall.page", rangeOf(index, count))}
            </button>
          ))}
        </p>
      )}
    </>
  );
}

/** Returns the numbers of the first and the last region on a page. */
export const rangeOf = (page: number, count: number): { first: number; last: number } => ({
  first: page * CARDS_ON_PAGE + 1,
  last: Math.min(count, (page + 1) * CARDS_ON_PAGE),
});
