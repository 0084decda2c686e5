import { PollsOfRoundTableDocument } from "../../api/generated/presentation-actions.js";
import { t } from "../../messages/messages.js";
import { useQuery } from "../../parts/requests/use-query.js";
import type { Poll } from "./use-presentation.js";

type Counted = Pick<Poll, "answerCount" | "requiredAnswerCount">;

/** Returns the warning before a close that would leave the results hidden; null if there are enough answers. */
export function warningOf({ answerCount, requiredAnswerCount: required }: Counted): string | null {
  const count = answerCount ?? 0;
  return count < required ? t("presentation.polls.tooFewToClose", { count, required }) : null;
}

/** Warns of the polls that would close with the round table and have too few answers. */
export function TooFewAnswers({ roundTableId: id }: { readonly roundTableId: string }) {
  const [{ data }] = useQuery({ query: PollsOfRoundTableDocument, variables: { id }, requestPolicy: "network-only" });
  const polls = data?.roundTable?.agendaItems.flatMap(({ presentation }) => presentation?.polls ?? []) ?? [];
  return polls
    .filter((poll) => poll.state === "OPEN" && warningOf(poll))
    .map((poll) => (
      <p key={poll.id} className="notice is-warning" role="alert">
        {t("presentation.polls.closesToo", { question: poll.question })} {warningOf(poll)}
      </p>
    ));
}
