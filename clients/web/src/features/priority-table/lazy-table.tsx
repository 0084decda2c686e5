import { type ComponentProps, lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";

const ShownTable = lazy(() => withMessages("priorities", import("./shown-table.js")));

/** The table of all regions. Its code is loaded when it is first shown. */
export const PriorityTable = (props: ComponentProps<typeof ShownTable>) => (
  <ErrorBoundary>
    <Suspense>
      <ShownTable {...props} />
    </Suspense>
  </ErrorBoundary>
);
