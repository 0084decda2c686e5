import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";

const Chair = lazy(() => withMessages("strawPoll", import("../../features/straw-poll/chair.js")));

/** The straw polls. The place of their buttons is kept while their code loads, so that the text does not move. */
export const StrawPolls = () => (
  <ErrorBoundary>
    <Suspense fallback={<div style={{ blockSize: 44 }} />}>
      <Chair />
    </Suspense>
  </ErrorBoundary>
);
