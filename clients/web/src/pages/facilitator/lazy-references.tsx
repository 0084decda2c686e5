import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import type { ReferencesProps } from "./references.js";

const Loaded = lazy(() => withMessages("references", import("./references.js")));

/** The references that an amendment would shift, or that the chair has yet to correct. */
export function References(props: ReferencesProps) {
  if (!props.amendmentId && props.text.currentVersion.shiftedReferences.length === 0) return null;
  return (
    <ErrorBoundary>
      <Suspense>
        <Loaded {...props} />
      </Suspense>
    </ErrorBoundary>
  );
}
