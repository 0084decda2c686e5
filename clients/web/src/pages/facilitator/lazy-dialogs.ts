/** Dialogs that are loaded a moment after the page, so that the page appears sooner. */
import { lazy } from "react";
import { withMessages } from "../../messages/messages.js";
import { loadBallotDialog, loadDecideDialog } from "./lazy-vote-dialogs.js";

const loadItemDialog = () => import("./choose-item-dialog.js");
const loadForwardDialog = () => import("../../parts/forward-dialog.js");
const loadSittingDialogs = () => withMessages("otherSteps", import("./sitting-dialogs.js"));
const loadHallDialog = () => import("./hall-screen-dialog.js");
const loadPresenceDialog = () => import("./all-present-dialog.js");

export const ChooseItemDialog = lazy(async () => ({ default: (await loadItemDialog()).ChooseItemDialog }));
export const ForwardDialog = lazy(async () => ({ default: (await loadForwardDialog()).ForwardDialog }));
export const SuspendDialog = lazy(async () => ({ default: (await loadSittingDialogs()).SuspendDialog }));
export const EndTodayDialog = lazy(async () => ({ default: (await loadSittingDialogs()).EndTodayDialog }));
export const CloseSittingDialog = lazy(async () => ({ default: (await loadSittingDialogs()).CloseSittingDialog }));
export const CancelBallotDialog = lazy(async () => ({ default: (await loadSittingDialogs()).CancelBallotDialog }));
export const HallScreenDialog = lazy(async () => ({ default: (await loadHallDialog()).HallScreenDialog }));
export const AllPresentDialog = lazy(async () => ({ default: (await loadPresenceDialog()).AllPresentDialog }));
export const MotionDialog = lazy(() =>
  withMessages("references", withMessages("motions", import("./motion-dialog.js"))),
);
export const FormGroupDialog = lazy(() =>
  withMessages("groups", import("../../features/drafting-group/form-dialog.js")),
);
export const ClosePollDialog = lazy(() =>
  withMessages("presentation", import("../../features/presentation/close-poll-dialog.js")),
);
export const AskForIdeasDialog = lazy(() => withMessages("breakout", import("../../features/breakout/ask-dialog.js")));

/** Returns a function that cancels the loading. */
export function preloadDialogs(): () => void {
  const timer = setTimeout(
    () =>
      void Promise.all([
        loadBallotDialog(),
        loadItemDialog(),
        loadDecideDialog(),
        loadForwardDialog(),
        loadSittingDialogs(),
        loadHallDialog(),
        loadPresenceDialog(),
      ]),
    3_000,
  );
  return () => clearTimeout(timer);
}
