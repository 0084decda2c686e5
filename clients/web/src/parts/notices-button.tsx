import type { BellProps } from "../pages/notices/bell.js";
import { useNotices } from "./use-notices.js";

/** Keeps the place of the button that opens the notices, so that nothing moves when it has loaded. */
export function NoticesButton(props: BellProps) {
  const Notices = useNotices();
  return <div className="bell-place">{Notices && <Notices.Bell {...props} />}</div>;
}
