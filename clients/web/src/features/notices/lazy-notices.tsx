import { useEffect, useState } from "react";
import { withMessages } from "../../messages/messages.js";
import type { BellProps } from "./bell.js";
import type * as Notices from "./notices.js";

/** Keeps the place of the button that opens the notices, so that nothing moves when it has loaded. */
export function NoticesButton(props: BellProps) {
  const Notices = useNotices();
  return <div className="bell-place">{Notices && <Notices.Bell {...props} />}</div>;
}

/** Returns the components that show what is new, once they have loaded. A page works without them. */
export function useNotices(): typeof Notices | undefined {
  const [loaded, setLoaded] = useState<typeof Notices>();
  useEffect(() => void withMessages("notices", import("./notices.js")).then(setLoaded), []);
  return loaded;
}
