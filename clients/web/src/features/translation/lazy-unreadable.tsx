import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import type { UnreadableProps } from "./unreadable.js";

const Loaded = lazy(() => withMessages("translation", import("./unreadable.js")));

/** For the staff only, because nobody else may ask the translation desk. */
export const Unreadable = (props: UnreadableProps) => (
  <Suspense>
    <Loaded {...props} />
  </Suspense>
);
