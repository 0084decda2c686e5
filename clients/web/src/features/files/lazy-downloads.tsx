import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";

const Loaded = lazy(() => withMessages("files", import("./discussion-downloads.js")));

/** Offers the report of this breakout in each format. It brings its own code and messages. */
export const BreakoutDownloads = ({ id }: { readonly id: string }) => <Line id={id} kind="BREAKOUT_REPORT" />;

/** The same for the comments on this text. Show it only if there are any. */
export const CommentDownloads = ({ id }: { readonly id: string }) => <Line id={id} kind="COMMENTS" />;

const Line = (props: Parameters<typeof Loaded>[0]) => (
  <ErrorBoundary>
    <Suspense fallback={null}>
      <Loaded {...props} />
    </Suspense>
  </ErrorBoundary>
);
