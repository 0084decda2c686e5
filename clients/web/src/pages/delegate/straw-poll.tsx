import { useEffect, useState } from "react";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Problem } from "../../parts/problem.js";
import { isVoting, maySpeakForDelegation, type Viewer } from "../../features/delegation/viewer.js";
import { PhoneStrawPoll } from "../../features/straw-poll/phone.js";

const LOST_ANSWER_SHOWN_MS = 20_000;

interface StrawPollProps {
  readonly id: string | undefined;
  readonly viewer: Viewer;
}

/** A straw poll waits during a ballot, which it would move. */
export function StrawPoll({ id, viewer }: StrawPollProps) {
  // The message is kept here, because an answer can be refused after its straw poll has left the screen.
  const [lost, setLost] = useState<{ readonly id: string; readonly message: string } | null>(null);
  useEffect(() => {
    const timer = lost ? setTimeout(() => setLost(null), LOST_ANSWER_SHOWN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [lost]);
  if (isVoting(viewer.roundTable)) return null;
  return (
    <>
      {id && (
        <ErrorBoundary key={id}>
          <PhoneStrawPoll
            id={id}
            viewer={viewer}
            maySpeak={maySpeakForDelegation(viewer)}
            onRefused={(message) => setLost({ id, message })}
          />
        </ErrorBoundary>
      )}
      {lost?.id !== id && <Problem message={lost?.message} />}
    </>
  );
}
