import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import type { ReopenProps } from "./reopen-button.js";

const Loaded = lazy(() => withMessages("structure", import("./reopen-button.js")));

/** Loaded only where something is closed. */
export function LazyReopenButton(props: ReopenProps) {
  return (
    <Suspense>
      <Loaded {...props} />
    </Suspense>
  );
}
