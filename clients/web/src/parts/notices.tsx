import { useEffect, useState } from "react";
import { useHistoryState } from "wouter/use-browser-location";
import { withMessages } from "../messages/messages.js";
import type { BellProps } from "../pages/notices/bell.js";
import type * as Notices from "../pages/notices/notices.js";
import { OPENS_TEXT } from "../routes.js";
import { useApp } from "./app-context.js";

/** Keeps the place of the button that opens the notices, so that nothing moves when it has loaded. */
export function NoticesButton(props: BellProps) {
  const Notices = useNotices();
  return <div className="bell-place">{Notices && <Notices.Bell {...props} />}</div>;
}

/**
 * Returns the components that show what is new, once they have loaded. A page works without them, so a failed download
 * shows no error. It is repeated with the next connection.
 */
export function useNotices(): typeof Notices | undefined {
  const { sockets } = useApp().api;
  const [loaded, setLoaded] = useState<typeof Notices>();
  useEffect(() => {
    const load = (): void =>
      void withMessages("notices", import("../pages/notices/notices.js")).then(setLoaded, () => undefined);
    load();
    return sockets.on("connected", load);
  }, [sockets]);
  return loaded;
}

/** Calls `open` once each time that the user follows a link with the state `OPENS_TEXT`. `textId` comes from the address. */
export function useTextLink(textId: string | undefined, open: (textId: string) => void): void {
  const state = useHistoryState<unknown>();
  useEffect(() => {
    if (!textId || state !== OPENS_TEXT || history.state !== OPENS_TEXT) return;
    history.replaceState(null, "");
    open(textId);
  });
}
