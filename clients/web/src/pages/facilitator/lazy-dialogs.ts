/** Dialogs that are loaded a moment after the page, so that the page appears sooner. */
import { withMessages } from "../../messages/messages.js";
import { lazy } from "../../parts/lazy.js";

const loadBallotDialog = () => import("./open-ballot-dialog.js");
const loadForwardDialog = () => import("../../parts/forward-dialog.js");
const loadSittingDialogs = () => import("./sitting-dialogs.js");

export const OpenBallotDialog = lazy(async () => ({ default: (await loadBallotDialog()).OpenBallotDialog }));
export const ForwardDialog = lazy(async () => ({ default: (await loadForwardDialog()).ForwardDialog }));
export const SuspendDialog = lazy(async () => ({ default: (await loadSittingDialogs()).SuspendDialog }));
export const EndTodayDialog = lazy(async () => ({ default: (await loadSittingDialogs()).EndTodayDialog }));
export const CancelBallotDialog = lazy(async () => ({ default: (await loadSittingDialogs()).CancelBallotDialog }));
export const AskForIdeasDialog = lazy(() => withMessages("breakout", import("../breakout/ask-dialog.js")));

/** Returns a function that cancels the loading. */
export function preloadDialogs(): () => void {
  const timer = setTimeout(
    () => void Promise.all([loadBallotDialog(), loadForwardDialog(), loadSittingDialogs()]).catch(() => undefined),
    3_000,
  );
  return () => clearTimeout(timer);
}
