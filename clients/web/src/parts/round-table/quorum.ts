import { t } from "../../messages/messages.js";

interface Quorum {
  readonly presentCount: number;
  readonly withoutVoteCount: number;
  readonly requiredCount: number;
}

/** For the opening of a sitting, also delegations count that may not vote. */
export const mayOpenWith = ({ presentCount, withoutVoteCount, requiredCount }: Quorum): boolean =>
  presentCount + withoutVoteCount >= requiredCount;

/** Says that the quorum is missing. */
export function noQuorumSentence({
  presentCount: present,
  withoutVoteCount: count,
  requiredCount: required,
}: Quorum): string {
  const sentence = t("obstacle.quorum", { present, required });
  return count > 0 ? `${sentence} ${t("regionStep.note.withoutVote", { count })}.` : sentence;
}
