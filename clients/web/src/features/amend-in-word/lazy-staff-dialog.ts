import { lazy } from "react";
import { withMessages } from "../../messages/messages.js";
import { withWordMessages } from "./load-messages.js";

export const StaffWordDialog = lazy(() => withMessages("drafting", withWordMessages(import("./staff-word-dialog.js"))));
