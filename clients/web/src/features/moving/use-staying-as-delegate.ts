import { useEffect } from "react";
import { useFeed, useFeedState } from "../../parts/app-context.js";

/**
 * The end of an appointment ends the subscription. With a seat, the user is still admitted, and gets the delegate page. Returns
 * true until the page loads again.
 */
export function useStayingAsDelegate(isStaffWithSeat: boolean): boolean {
  const feed = useFeed();
  const isRevoked = useFeedState().ended === "REVOKED" && isStaffWithSeat;
  useEffect(() => void (isRevoked && feed.restart()), [feed, isRevoked]);
  return isRevoked;
}
