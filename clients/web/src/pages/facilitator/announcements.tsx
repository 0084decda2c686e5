import { useEffect, useRef } from "react";
import type { RoundTableEvent } from "../../live/event-subjects.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { announce } from "../../parts/announcer.js";
import { useFeed, useFeedState } from "../../parts/app-context.js";
import { decisionSentence } from "../../parts/ballot/decision-sentences.js";

/** A return or the end of a sitting checks everybody out and then suspends. That is no loss to announce. */
const LOST_QUORUM_DELAY_MS = 1_000;

/** Announces important events to users of screen readers. */
export function Announcements() {
  const feed = useFeed();
  const { phase } = useFeedState();
  useEffect(() => {
    let lostQuorum: ReturnType<typeof setTimeout> | undefined;
    const stop = feed.onEvent((event) => {
      if (event.__typename === "RoundTableSuspendedEvent" || event.__typename === "QuorumReachedEvent")
        clearTimeout(lostQuorum);
      const message = announcementFor(event);
      if (!message) return;
      if (event.__typename !== "QuorumLostEvent") announce("say-politely", message);
      else lostQuorum = setTimeout(() => announce("say-politely", message), LOST_QUORUM_DELAY_MS);
    });
    return () => {
      stop();
      clearTimeout(lostQuorum);
    };
  }, [feed]);
  // After a restart of the server, the page loads anew and is live without having caught up.
  const isLost = useRef(false);
  useEffect(() => {
    const isBack = phase === "back" || (isLost.current && phase === "live");
    if (!isBack && phase !== "behind") return;
    isLost.current = !isBack;
    announce("say-politely", t(isBack ? "connection.back" : "connection.lost"));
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
