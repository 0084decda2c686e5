import { type ComponentProps, lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";

const Loaded = lazy(() => withMessages("corrigenda", import("./staff-corrigenda.js")));

/** Like `TextCorrigenda`, with what staff can do about them. Its query is personal, so phones must not send it. */
export const StaffCorrigenda = (props: ComponentProps<typeof Loaded>) => (
  <ErrorBoundary>
    <Suspense>
      <Loaded {...props} />
    </Suspense>
  </ErrorBoundary>
);
