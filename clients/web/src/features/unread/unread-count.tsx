import { type ComponentProps, type ComponentType, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { lazy } from "../../parts/lazy.js";
import type UnreadOfSubjects from "./unread-mark.js";

type Props = ComponentProps<typeof UnreadOfSubjects>;

/** An agenda works without its counts, so a failed download shows nothing. */
const Loaded = lazy<Props>((): Promise<{ default: ComponentType<Props> }> =>
  withMessages("comments", import("./unread-mark.js")).catch(() => ({ default: () => null })),
);

/** "3 new" for some texts and agenda items; nothing if all is read. */
export const UnreadCount = (props: Props) => (
  <Suspense>
    <Loaded {...props} />
  </Suspense>
);
