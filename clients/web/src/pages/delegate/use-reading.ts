import { useEffect, useRef, useState } from "react";
import { commentDraft } from "../../features/comments/comment-draft.js";
import { focusedText } from "../../parts/text/focus.js";
import { useTextLink } from "../../parts/use-text-link.js";
import { useIsWriting } from "../../parts/use-draft.js";
import type { Tab } from "./types.js";
import { breakoutItem, currentItem, type RoundTable, votedTexts } from "../../features/delegation/viewer.js";

interface Reading {
  readonly tab: Tab;
  /** Null: the text under discussion. */
  readonly text: string | null;
  /** The item that was under discussion when the user chose the text. */
  readonly itemId?: string | undefined;
}

/** The open tab and text, by round table. They are kept when the user changes the language. */
const readings = new Map<string, Reading>();

/**
 * Returns the tab and the text that the user has chosen, also through a link, and a function that opens others. The choice of a
 * text ends when the chair takes up another item or text, unless the user is writing about that text.
 */
export function useReading(roundTable: RoundTable, linkedText: string | undefined) {
  const item = currentItem(roundTable);
  const itemId = item?.id;
  const [reading, setReading] = useState<Reading>(
    () =>
      readings.get(roundTable.id) ?? {
        ...(linkedText ? readingOf(roundTable, linkedText) : { tab: "now", text: null }),
        itemId,
      },
  );
  /** The speech during which the user has opened a tab, for example to read the text aloud. */
  const [readingDuring, setReadingDuring] = useState<string | null>(null);
  /** The text whose form for an amendment or a revision is open. */
  const [editedText, setEditedText] = useState<string | null>(null);
  const isWriting = useIsWriting();
  const keep = (next: Reading): void => {
    readings.set(roundTable.id, next);
    setReading(next);
  };
  const show = (tab: Tab, text: string | null): void => {
    setReadingDuring(roundTable.speaker?.id ?? null);
    keep({ tab, text, itemId });
  };
  const go = (tab: Tab, text: string | null = reading.text): void => {
    show(tab, text);
    scrollTo(0, 0);
  };
  const decidedId = (votedTexts(roundTable)[0] ?? focusedText(roundTable))?.id;
  const lastDecidedId = useRef(decidedId);
  useEffect(() => {
    const { tab, text } = reading;
    const hasOpened = decidedId !== undefined && decidedId !== lastDecidedId.current;
    lastDecidedId.current = decidedId;
    if (!item || !text || (reading.itemId === itemId && !hasOpened)) return;
    const isDiscussed = hasOpened ? text === decidedId : item.recommendations.some(({ id }) => id === text);
    const stays = isDiscussed || text === editedText || isWriting(commentDraft(text));
    keep({ tab, text: stays ? text : null, itemId });
  });
  useTextLink(linkedText, (id) => {
    const { tab, text } = readingOf(roundTable, id);
    show(tab, text);
  });
  const edit = (text: string | null): void => {
    setEditedText(text);
    if (text) go("text", text);
  };
  return { chosen: reading.tab, chosenText: reading.text, readingDuring, go, edit };
}

/** Returns where a link to a text or to a breakout leads. The agenda opens a breakout that is not under way. */
function readingOf(roundTable: RoundTable, id: string): Reading {
  const item = roundTable.agendaItems.find(({ breakout }) => breakout?.id === id);
  if (!item) return { tab: "text", text: id };
  return { tab: item === breakoutItem(roundTable) ? "now" : "agenda", text: null };
}
