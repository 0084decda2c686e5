/** Apart from lazy-dialogs.ts, because dialogs of that file lead to these. */
import { lazy } from "react";

export const loadBallotDialog = () => import("./open-ballot-dialog.js");
export const loadDecideDialog = () => import("./decide-dialog.js");

export const OpenBallotDialog = lazy(async () => ({ default: (await loadBallotDialog()).OpenBallotDialog }));
export const DecideDialog = lazy(async () => ({ default: (await loadDecideDialog()).DecideDialog }));
