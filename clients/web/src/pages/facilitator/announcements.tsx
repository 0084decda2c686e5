import { useEffect } from "react";
import { announce } from "../../parts/announcer.js";
import { useFeed, useFeedState } from "../../parts/app-context.js";
import { decisionSentence } from "../../parts/ballot/decision-sentences.js";
import { enumLabel } from "../../parts/action.js";
import type { RoundTableEvent } from "../../live/event-subjects.js";
import { t } from "../../messages/messages.js";

/** Announces important events to users of screen readers. */
export function Announcements() {
  const feed = useFeed();
  const { phase } = useFeedState();
  useEffect(
    () =>
      feed.onEvent((event) => {
        const message = announcementFor(event);
        if (message) announce("say-politely", message);
      }),
    [feed],
  );
  useEffect(() => {
    if (phase === "behind" || phase === "back")
      announce("say-politely", t(phase === "back" ? "connection.back" : "connection.lost"));
  }, [phase]);
  return null;
}

function announcementFor(event: RoundTableEvent): string | null {
  if (isOfAgreement(event)) return null;
  switch (event.__typename) {
    case "BallotOpenedEvent":
      return t("said.opened");
    case "BallotLockingEvent":
      return enumLabel("ballotState", "LOCKING");
    case "BallotClosedEvent":
    case "DecisionDeclaredEvent":
      return event.ballot.decision ? decisionSentence(event.ballot.decision, event.ballot) : t("said.closed");
    case "QuorumLostEvent":
      return t("said.quorumLost");
    case "QuorumReachedEvent":
      return t("said.quorumReached");
    default:
      return null;
  }
}

/** An agreed amendment causes the events of a ballot, although nobody votes. */
function isOfAgreement(event: RoundTableEvent): boolean {
  if (!("ballot" in event) || !("recommendation" in event.ballot)) return false;
  return event.ballot.recommendation.ballots.some(({ id, isAgreement }) => isAgreement && id === event.ballot.id);
}
