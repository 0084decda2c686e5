import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import type { HyphenNotesProps } from "./hyphen-notes.js";

const Loaded = lazy(() => withMessages("reading", import("./hyphen-notes.js")));

/** Stands below the field of an amendment or its translation. It loads nothing until a line ends with a hyphen. */
export function HyphenNotes(props: HyphenNotesProps) {
  if (!/[-\u2010][\p{Cf}\p{Zs}\t]*[\n\r\v\f\u2028]/u.test(props.text)) return null;
  return (
    <ErrorBoundary>
      <Suspense>
        <Loaded {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}
