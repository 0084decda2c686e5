import "./move-buttons.css";
import { t } from "../../messages/messages.js";
import { Icon } from "../icon.js";

interface MoveButtonsProps {
  /** What is moved, for screen readers. */
  readonly name: string;
  readonly isFirst: boolean;
  readonly isLast: boolean;
  readonly onMove: (by: -1 | 1) => void;
}

/** Two buttons that move an item of a list up or down. They keep the focus, so that it can be moved further. */
export function MoveButtons({ name, isFirst, isLast, onMove }: MoveButtonsProps) {
  return (
    <span className="move-buttons">
      <button
        type="button"
        className="button is-small is-plain is-up"
        aria-label={t("order.up", { name })}
        aria-disabled={isFirst}
        onClick={() => !isFirst && onMove(-1)}
      >
        <Icon name="down" />
      </button>
      <button
        type="button"
        className="button is-small is-plain"
        aria-label={t("order.down", { name })}
        aria-disabled={isLast}
        onClick={() => !isLast && onMove(1)}
      >
        <Icon name="down" />
      </button>
    </span>
  );
}

/** Returns a list with one item moved up (-1) or down (1). */
export function move<Item>(items: readonly Item[], index: number, by: -1 | 1): Item[] {
  const moved = [...items];
  moved.splice(index + by, 0, ...moved.splice(index, 1));
  return moved;
}
