import { useEffect } from "react";
import { useHistoryState } from "wouter/use-browser-location";
import { OPENS_TEXT } from "../routes.js";

/** Calls `open` once each time that the user follows a link with the state `OPENS_TEXT`. `textId` comes from the address. */
export function useTextLink(textId: string | undefined, open: (textId: string) => void): void {
  const state = useHistoryState<unknown>();
  useEffect(() => {
    if (!textId || state !== OPENS_TEXT || history.state !== OPENS_TEXT) return;
    history.replaceState(null, "");
    open(textId);
    if (!location.hash) scrollTo(0, 0); // otherwise the comment or idea scrolls to itself
  });
}
