import "./wall.css";
import { useState } from "react";
import { t } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { RegionCard } from "./region-card.js";

/** Each card is a live query, and a person can have ten different ones. */
const CARDS_ON_PAGE = 8;

interface WallProps {
  /** The round tables. With `isSplit`, a card shows the item of the split, and otherwise the one under discussion. */
  readonly regions: readonly { readonly id: string; readonly isSplit: boolean }[];
  readonly mayAppoint: boolean;
}

/** Regions side by side, each with its step and its content. */
export function Wall({ regions, mayAppoint }: WallProps) {
  const [chosen, setPage] = useState(0);
  const count = Math.ceil(regions.length / CARDS_ON_PAGE);
  const page = Math.min(chosen, count - 1);
  if (count === 0) return null;
  return (
    <>
      <div className="wall">
        {regions.slice(page * CARDS_ON_PAGE, (page + 1) * CARDS_ON_PAGE).map(({ id, isSplit }) => (
          <ErrorBoundary key={id}>
            <RegionCard id={id} isSplit={isSplit} mayAppoint={mayAppoint} />
          </ErrorBoundary>
        ))}
      </div>
      {count > 1 && (
        <p className="row-of-buttons">
          {Array.from({ length: count }, (_, index) => (
            <button
              key={index}
              type="button"
              className="button is-small"
              aria-pressed={index === page}
              onClick={() => setPage(index)}
            >
              {t("wall.page", {
                first: index * CARDS_ON_PAGE + 1,
                last: Math.min(regions.length, (index + 1) * CARDS_ON_PAGE),
              })}
            </button>
          ))}
        </p>
      )}
    </>
  );
}
