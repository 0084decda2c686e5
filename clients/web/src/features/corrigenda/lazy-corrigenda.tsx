import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";

const Loaded = lazy(() => withMessages("corrigenda", import("./text-corrigenda.js")));

/** The corrigenda of a text, on a page that follows its round table. Show it only for a text that can have some. */
export const TextCorrigenda = ({ textId }: { readonly textId: string }) => (
  <ErrorBoundary>
    <Suspense>
      <Loaded textId={textId} />
    </Suspense>
  </ErrorBoundary>
);
