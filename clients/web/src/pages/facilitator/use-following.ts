import { use, useEffect, useRef } from "react";
import { BoardContext } from "../../features/breakout/board/board-context.js";
import { usePanel } from "../../features/chair/panel-context.js";
import type { Place } from "../../features/chair/place.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import type { Stage } from "../../features/chair/stage.js";
import { isRunning } from "../../parts/ballot/joint-ballots.js";

/** Keeps the address in line with the room. `stage` is that of the shown item; null while it loads. */
export function useFollowing(stage: Stage | null): void {
  const { roundTable, place, goTo, liveBallotId, joint, otherItem, currentTextId, mayPreside } = useRoundTable();
  const { close } = usePanel();
  const currentId = currentItem(roundTable)?.id;
  const isFollowing = Object.values(place).every((choice) => choice === undefined);

  // A ballot, a text on all screens and the end replace what the user had chosen, except a draft that they write.
  const follow = (): void => void (place.draftId || goTo({}));
  useChange(roundTable.focus?.recommendationId, follow);
  useChange(roundTable.state === "CLOSED", follow);
  useChange(roundTable.splitItem?.id, () => (close(), goTo({})));
  // A colleague can lead the room on. The chair's button must not then act on what the chair had chosen before.
  const followAsChair = (): void => void (mayPreside && !otherItem && follow());
  const { item, breakout } = use(BoardContext) ?? {};
  useChange(item?.id === currentId && breakout?.ranking?.isOpen && breakout.ranking.id, followAsChair, breakout?.id);
  useChange(currentItem(roundTable)?.breakout?.isOpen, followAsChair, currentId);
  useChange(currentId, () => place.itemId ?? place.textId ?? follow());
  useChange(joint.some(isRunning), () => (close(), follow()));
  useChange(liveBallotId, () => {
    close();
    if (!place.draftId) goTo(place.textId === currentTextId ? { textId: currentTextId } : {}, { replace: true });
  });

  // Who looks at what the room does goes on with the room.
  useEffect(() => {
    const itemId = otherItem && place.itemId;
    const chosen = place.stage === stage ? undefined : place.stage;
    if (itemId !== place.itemId || chosen !== place.stage) goTo({ ...place, itemId, stage: chosen }, { replace: true });
  }, [place, stage, otherItem, goTo]);

  // Each step that the room leaves becomes an entry of the history, so that Back shows it and stays in the meeting.
  const left = useRef<Place | null>(null);
  useEffect(() => {
    if (!stage) return;
    const before = left.current;
    left.current = isFollowing ? { itemId: currentId, stage } : null;
    if (!before || !isFollowing || (before.itemId === currentId && before.stage === stage)) return;
    goTo(before, { replace: true });
    goTo({});
  }, [stage, currentId, isFollowing, goTo]);
}

/** Calls the listener when there is a new value, but not for the first one of the page or of an `owner`. */
function useChange(value: unknown, listener: () => unknown, owner?: string): void {
  const last = useRef({ value, owner });
  useEffect(() => {
    if (value && value !== last.current.value && owner === last.current.owner) listener();
    last.current = { value, owner };
  });
}
