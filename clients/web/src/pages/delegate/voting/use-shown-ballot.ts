import { useEffect } from "react";
import { useBallot } from "../../../features/delegation/ballot-query.js";
import { isTakingVotes } from "../../../features/delegation/viewer.js";
import { useApp } from "../../../parts/app-context.js";
import { voteSenderOf } from "./vote-sender.js";

/** Loads the ballot of a card or a row, and discards an unsent choice when it ends. */
export function useShownBallot(id: string): ReturnType<typeof useBallot> & { readonly isOver: boolean } {
  const { session } = useApp();
  const query = useBallot(id);
  const isOver = query.ballot ? !isTakingVotes(query.ballot) : false;
  useEffect(() => {
    if (isOver) voteSenderOf(session).close(id);
  }, [isOver, session, id]);
  return { ...query, isOver };
}
