import { lazy, Suspense } from "react";
import { withMessages } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { isVoting, maySpeakForDelegation, type Viewer } from "../../features/delegation/viewer.js";

const Phone = lazy(() => withMessages("strawPoll", import("../../features/straw-poll/phone.js")));

interface StrawPollProps {
  readonly id: string | undefined;
  readonly viewer: Viewer;
  /** Set on the tabs that only lead to the straw poll. */
  readonly show?: () => void;
}

/** A straw poll, whose code is loaded when it is first shown. It waits during a ballot, which it would move. */
export function StrawPoll({ id, viewer, show }: StrawPollProps) {
  if (!id || isVoting(viewer.roundTable)) return null;
  return (
    <ErrorBoundary key={id}>
      <Suspense>
        <Phone id={id} viewer={viewer} maySpeak={maySpeakForDelegation(viewer)} show={show} />
      </Suspense>
    </ErrorBoundary>
  );
}
