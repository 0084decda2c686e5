import { useEffect, useState } from "react";
import { withMessages } from "../messages/messages.js";
import type * as Notices from "../pages/notices/notices.js";
import { useApp } from "./app-context.js";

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
