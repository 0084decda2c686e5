import { PresentationPollsDocument } from "../../api/generated/presentation-actions.js";
import { useStateOf } from "../../parts/use-store.js";
import type { Poll, Presentation } from "./use-presentation.js";

/** Returns the polls as the people who run them see them: also the prepared ones, and how many have answered. */
export function usePolls(presentation: Presentation): readonly Poll[] {
  // A new version can have other speakers, which ends the subscription of one who was removed and added again.
  const newest = useStateOf(PresentationPollsDocument, presentation.id, presentation.version);
  const { polls, preparedPolls } = newest?.presentationPolls ?? presentation;
  return [...polls, ...preparedPolls];
}
