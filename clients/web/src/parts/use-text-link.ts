import { useEffect } from "react";
import { useHistoryState } from "wouter/use-browser-location";

/** The `state` of a link to a text. The text then opens also if the user already reads something else at that round table. */
export const OPENS_TEXT = "opensText";

/** Calls `open` once each time that the user follows such a link. `textId` comes from the address. */
export function useTextLink(textId: string | undefined, open: (textId: string) => void): void {
  const state = useHistoryState<unknown>();
  useEffect(() => {
    if (!textId || state !== OPENS_TEXT || history.state !== OPENS_TEXT) return;
    history.replaceState(null, "");
    open(textId);
  });
}
