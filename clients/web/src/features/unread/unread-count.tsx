import { type ComponentProps, lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";

const Loaded = lazy(() => withMessages("comments", import("./unread-mark.js")));

/** "3 new" for some texts and agenda items; nothing if all is read. */
export const UnreadCount = (props: ComponentProps<typeof Loaded>) => (
  <Suspense>
    <Loaded {...props} />
  </Suspense>
);
