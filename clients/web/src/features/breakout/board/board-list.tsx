import { type DragEvent, type KeyboardEvent, memo, type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { t } from "../../../messages/messages.js";
import { useBoard, useBoardDialogs } from "./board-context.js";
import type { Idea, Topic } from "../state/breakout-state.js";
import { IdeaText } from "../participation/idea-parts.js";
import { MoveMenu } from "./move-menu.js";
import { useGrouping } from "./use-grouping.js";
import { useSteadyList } from "../state/use-steady-list.js";

/** How many more ideas a list draws on request. */
const PORTION = 30;
const SHOWN_IN_TOPIC = 3;
/** The id of the text that says how the keyboard works in a list. */
export const KEYS_HINT = "board-keys";

/** The idea that is being dragged, as it was when the user took it. */
let dragged: Idea | undefined;

interface BoardListProps {
  /** Null for the ideas that are in no topic. */
  readonly topic: Topic | null;
  readonly label: string;
  readonly title: ReactNode;
  readonly menu?: ReactNode;
  /** Shown while there are no ideas. */
  readonly empty: string;
}

/** The ideas of one topic, or of none. Tab reaches the list, the arrows move in it, and Enter opens the menu of an idea. */
export function BoardList({ topic, label, title, menu, empty }: BoardListProps) {
  const { groups, authorOf, mayGroup } = useBoard();
  const all = groups.get(topic?.id ?? null) ?? [];
  const least = topic ? SHOWN_IN_TOPIC : PORTION;
  const [limit, setLimit] = useState(least);
  const { list, shown, hiddenCount, waitingCount, showWaiting, tabStop, handlers } = useList(all, limit, setLimit);
  return (
    <section className={topic ? "topic" : "ungrouped"} aria-label={label} {...useDropTarget(topic)}>
      <header>
        {title}
        {waitingCount > 0 ? (
          <button type="button" className="button is-small" onClick={showWaiting}>
            {t("breakout.waiting", { count: waitingCount })}
          </button>
        ) : (
          <span className="quiet number" role="img" aria-label={t("breakout.ideaCount", { count: all.length })}>
            {all.length}
          </span>
        )}
        {menu}
      </header>
      <ul ref={list} tabIndex={-1} aria-label={label} aria-describedby={mayGroup ? KEYS_HINT : undefined} {...handlers}>
        {shown.map((idea) => (
          <Card
            key={idea.id}
            idea={idea}
            author={authorOf(idea)}

            isTabStop={idea.id === tabStop}
            mayMove={mayGroup}
          />
        ))}
      </ul>
      {all.length === 0 && (
        <p className="small quiet" tabIndex={-1}>
          {empty}
        </p>
      )}
      {(hiddenCount > 0 || shown.length > least) && (
        <button
          type="button"
          className="button is-plain is-small"
          onClick={() => setLimit(hiddenCount > 0 ? limit + PORTION : least)}
        >
          {hiddenCount > 0 ? t("breakout.showMore", { count: Math.min(PORTION, hiddenCount) }) : t("board.showFewer")}
        </button>
      )}
    </section>
  );
}

/** While its menu is open or it is dragged, the idea that the user works on must stay where it is. */
const isBusy = (list: HTMLElement): boolean =>
  list.querySelector(":scope > [data-taken]") !== null &&
  (dragged !== undefined || document.querySelector(".move-menu[open]") !== null);

const isOnLabel = ({ target }: { readonly target: EventTarget }): boolean =>
  (target as Element).matches(".translation-label button");

function useList(all: readonly Idea[], limit: number, setLimit: (limit: number) => void) {
  const { mayGroup, placed } = useBoard();
  const openDialog = useBoardDialogs();
  const list = useRef<HTMLUListElement>(null);
  const { ideas, waitingCount, showWaiting } = useSteadyList(list, all, (id) => placed.has(id), isBusy);
  const shown = ideas.slice(0, limit);
  const [focusedId, setFocusedId] = useState<string>();
  const focusAt = useFocusByPlace(list);
  const placeOf = ({ target }: { readonly target: EventTarget }): number =>
    [...list.current!.children].indexOf((target as Element).closest("li")!);
  const take = (place: number): HTMLElement => {
    const row = list.current!.children[place] as HTMLElement;
    document.querySelector("[data-taken]")?.removeAttribute("data-taken");
    row.toggleAttribute("data-taken", true);
    return row;
  };
  const openMenu = (place: number): void => {
    if (!mayGroup || !shown[place]) return;
    const row = take(place);
    row.focus();
    openDialog((close) => <MoveMenu idea={shown[place]!} row={row} onClose={close} />);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (isOnLabel(event)) return;
    const place = placeOf(event);
    const next = { ArrowDown: place + 1, ArrowUp: place - 1, Home: 0, End: shown.length - 1 }[event.key];
    if (event.key === "Enter" || event.key === " ") openMenu(place);
    else if (next === undefined) return;
    else if (next < 0 && waitingCount > 0) focusAt(0, showWaiting);
    else if (next >= limit && next < ideas.length) focusAt(next, () => setLimit(limit + PORTION));
    else (list.current!.children[next] as HTMLElement | undefined)?.focus();
    event.preventDefault();
  };
  const handlers = {
    onKeyDown,
    onClick: (event: React.MouseEvent) => isOnLabel(event) || openMenu(placeOf(event)),
    onFocus: (event: React.FocusEvent) => setFocusedId(shown[placeOf(event)]?.id),
    onDragStart: (event: DragEvent): void => {
      dragged = shown[placeOf(event)];
      take(placeOf(event));
      event.dataTransfer.setData("text/plain", dragged?.body ?? "");
    },
    onDragEnd: (): void => void (dragged = undefined),
  };
  const tabStop = (shown.find(({ id }) => id === focusedId) ?? shown[0])?.id;
  return { list, shown, hiddenCount: ideas.length - shown.length, waitingCount, showWaiting, tabStop, handlers };
}

/**
 * If the idea with the focus leaves the list, gives the focus to the one that takes its place. Returns a function that changes
 * the list and then focuses a place in it.
 */
function useFocusByPlace(list: React.RefObject<HTMLElement | null>): (place: number, change: () => void) => void {
  const wanted = useRef<number | null>(null);
  const before = [...(list.current?.children ?? [])].findIndex((row) => row.contains(document.activeElement));
  useLayoutEffect(() => {
    const isLost = before >= 0 && document.activeElement === document.body;
    const place = wanted.current ?? (isLost ? before : null);
    wanted.current = null;
    if (place === null || !list.current) return;
    const { children, lastElementChild, parentElement } = list.current;
    (
      (children[place] ?? lastElementChild ?? parentElement!.querySelector(":scope > p") ?? list.current) as HTMLElement
    ).focus();
  });
  return (place, change) => {
    wanted.current = place;
    change();
  };
}

function useDropTarget(topic: Topic | null) {
  const { move } = useGrouping();
  const [isTarget, setTarget] = useState(false);
  return {
    "data-target": isTarget || undefined,
    onDragOver: (event: DragEvent): void => {
      if (!dragged) return;
      event.preventDefault();
      setTarget(true);
    },
    onDragLeave: (): void => setTarget(false),
    onDrop: (event: DragEvent): void => {
      event.preventDefault();
      setTarget(false);
      if (dragged) void move(dragged, topic);
      dragged = undefined;
    },
  };
}

interface CardProps {
  readonly idea: Idea;
  readonly author: string | undefined;
  readonly isTabStop: boolean;
  readonly mayMove: boolean;
}

/** The list handles its clicks and keys, so it is drawn again only when the idea changes. */
const Card = memo(function Card({ idea, author, isTabStop, mayMove }: CardProps) {
  const count = idea.supportCount;
  return (
    <li className="idea" tabIndex={isTabStop ? 0 : -1} draggable={mayMove}>
      <IdeaText idea={idea} author={author} tabIndex={isTabStop ? 0 : -1}>
        {count > 0 ? (
          <span className="idea-supports number" dir="ltr" role="img" aria-label={t("breakout.haveThisToo", { count })}>
            +{count}
          </span>
        ) : undefined}
      </IdeaText>
    </li>
  );
});
