import type { CSSProperties, ReactNode } from "react";
import { Mark, type MarkKind } from "../../parts/ballot/mark.js";

/** A number of delegations with the same mark. */
export type Share = readonly [mark: MarkKind, count: number];

/** More delegations are drawn as arcs. */
const MAX_MARKS = 16;

/** A round table from above, with a mark for each delegation. */
export function Ring({ shares, children }: { readonly shares: readonly Share[]; readonly children: ReactNode }) {
  const marks = shares.flatMap(([mark, count]) => Array<MarkKind>(Math.max(0, count)).fill(mark));
  return (
    <div className="wall-ring">
      {marks.length > MAX_MARKS ? (
        <svg viewBox="0 0 100 100" aria-hidden="true">
          {shares.map(([mark, count]) => (
            <circle
              key={mark}
              data-arc={mark}
              cx="50"
              cy="50"
              r="43"
              pathLength={marks.length}
              strokeDasharray={`${count} ${marks.length}`}
              strokeDashoffset={-marks.indexOf(mark)}
            />
          ))}
        </svg>
      ) : (
        marks.map((mark, index) => (
          <i key={index} style={{ "--turn": `${index / marks.length}turn` } as CSSProperties}>
            <Mark kind={mark} />
          </i>
        ))
      )}
      <span>{children}</span>
    </div>
  );
}
