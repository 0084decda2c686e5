import { lazy } from "react";

export const StaffWordDialog = lazy(() => import("./staff-word-dialog.js"));
