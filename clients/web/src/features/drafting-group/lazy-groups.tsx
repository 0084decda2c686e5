import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";

const Loaded = lazy(() => withMessages("groups", import("./groups.js")));
export const ReturnDialog = lazy(() => withMessages("groups", import("./return-dialog.js")));

interface TextWithGroups {
  readonly id: string;
  readonly draftingGroups: readonly unknown[];
  readonly copyFor: object | null;
}

/** Says which drafting group has or had a text. Most texts have none, and then nothing is loaded. */
export function DraftingGroups({ text, mayPreside }: { readonly text: TextWithGroups; readonly mayPreside: boolean }) {
  if (text.draftingGroups.length === 0 && !text.copyFor) return null;
  return (
    <ErrorBoundary>
      <Suspense>
        <Loaded textId={text.id} mayPreside={mayPreside} />
      </Suspense>
    </ErrorBoundary>
  );
}
