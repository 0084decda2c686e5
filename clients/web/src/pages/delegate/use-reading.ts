import { useEffect, useLayoutEffect, useRef, useState, useSyncExternalStore } from "react";
import { commentDraft } from "../../features/comments/comment-draft.js";
import { t } from "../../messages/messages.js";
import { announce } from "../../parts/announcer.js";
import { focusedText } from "../../parts/text/focus.js";
import { useTextLink } from "../../parts/round-table/use-text-link.js";
import { useIsWriting } from "../../parts/forms/use-draft.js";
import { openViews, type Place, placesAt, type Tab } from "../../features/delegation/place.js";
import { breakoutItem, currentItem, hasEnding, type RoundTable, votedTexts } from "../../features/delegation/viewer.js";

/** `phone`: one tab. `split`: "Now" beside another tab. `whole`: one tab on a laptop, because the room's work needs the width. */
export type Layout = "phone" | "split" | "whole";

/**
 * Returns the tab and the text that the user has chosen, also through a link, and a function that opens others. The choice of a
 * text ends when the chair takes up another item or text, unless the user is writing about that text.
 */
export function useReading(roundTable: RoundTable, linkedText: string | undefined, layout: Layout) {
  const item = currentItem(roundTable);
  const itemId = item?.id;
  const places = placesAt(roundTable.id);
  useState(() => places.enter({ ...placeOf(roundTable, linkedText), itemId }, linkedText));
  useLayoutEffect(() => places.follow(), [places]);
  const place = useSyncExternalStore(places.subscribe, () => places.current);
  /** The speech during which the user has opened a tab, for example to read the text aloud. */
  const [readingDuring, setReadingDuring] = useState<string | null>(null);
  const isWriting = useIsWriting();
  const views = openViews(place);
  const show = (next: Place, isInPlace: boolean): void => {
    setReadingDuring(roundTable.speaker?.id ?? null);
    places[isInPlace ? "replace" : "push"]({ ...next, itemId });
  };
  /** `isInPlace`: Back does not return here, for example to a form that was sent. */
  const go = (tab: Tab, text: string | null = tab === "now" ? null : place.text, isInPlace = false): void => {
    show({ tab, text }, isInPlace || (tab === place.tab && text === place.text && views.length === 0));
    scrollTo(0, 0);
  };
  const decidedId = (votedTexts(roundTable)[0] ?? focusedText(roundTable))?.id;
  const lastDecidedId = useRef(decidedId);
  useEffect(() => {
    const { text, itemId: chosenAt } = places.current;
    const hasOpened = decidedId !== undefined && decidedId !== lastDecidedId.current;
    lastDecidedId.current = decidedId;
    if (!item || !text || (chosenAt === itemId && !hasOpened)) return;
    const discussed = hasOpened ? [{ id: decidedId }, ...votedTexts(roundTable)] : item.recommendations;
    const isDiscussed = discussed.some(({ id }) => id === text);
    const stays = isDiscussed || views.some((name) => name.endsWith(text)) || isWriting(commentDraft(text));
    places.replace({ ...places.current, text: stays ? text : null, itemId });
  });
  useEnding(roundTable.id, hasEnding(roundTable));
  useTextLink(linkedText, (id) => show(placeOf(roundTable, id), true));
  /** Keeps the page with a text that the user begins to change. */
  const stay = (text: string): void => places.replace({ ...places.current, tab: "text", text, itemId });
  const tab = useTab(roundTable, place, layout, views.length > 0);
  return { tab, chosenText: place.text, hasView: views.length > 0, readingDuring, go, stay };
}

/** Takes the user to what was agreed when the meeting ends, unless they are writing on another tab. */
function useEnding(id: string, hasEnded: boolean): void {
  const before = useRef(hasEnded);
  useEffect(() => {
    const hasJustEnded = hasEnded && !before.current;
    before.current = hasEnded;
    if (!hasJustEnded) return;
    announce("say-politely", t("ending.ended"));
    const places = placesAt(id);
    if (places.current.tab !== "now") {
      if (openViews(places.current).length > 0 || document.activeElement?.matches("textarea")) return;
      places.push({ tab: "now", text: null });
    }
    scrollTo(0, 0);
  }, [id, hasEnded]);
}

/** When drafting or a breakout takes the whole width, it replaces the text, but not under the hands of somebody who writes. */
function useTab(roundTable: RoundTable, place: Place, layout: Layout, hasView: boolean): Tab {
  const before = useRef(layout);
  let { tab } = place;
  if (before.current === "split" && layout === "whole" && (tab === "now" || tab === "text")) {
    const isReading = tab === "text" && (hasView || (place.text !== null && !focusedText(roundTable)));
    tab = isReading || document.activeElement?.matches(".room-side textarea") ? "text" : "now";
  }
  useLayoutEffect(() => {
    before.current = layout;
    if (tab !== place.tab) placesAt(roundTable.id).replace({ ...place, tab, text: null });
  });
  return layout === "split" && tab === "now" ? "text" : tab;
}

/** Returns where a link to a text or to a breakout leads. The agenda opens a breakout that is not under way. */
function placeOf(roundTable: RoundTable, id: string | undefined): Place {
  if (!id) return { tab: "now", text: null };
  const item = roundTable.agendaItems.find(({ breakout }) => breakout?.id === id);
  if (!item) return { tab: "text", text: id };
  return item === breakoutItem(roundTable)
    ? { tab: "now", text: null }
    : { tab: "agenda", text: null, views: { breakout: id } };
}
