import type { PresentationEventsSubscription, PresentationQuery } from "../../api/generated/types.js";

export type Presentation = NonNullable<PresentationQuery["presentation"]>;
export type Question = Presentation["openQuestions"]["nodes"][number];
export type Poll = Presentation["polls"][number] | Presentation["preparedPolls"][number];
export type PresentationEvent = Extract<PresentationEventsSubscription["roundTableEvents"], { presentation: unknown }>;

/** Applying it twice has the same result as applying it once. */
export type Change = (presentation: Presentation) => Presentation;

/** A list of open questions that is longer than the query loads is loaded again when fewer than these are left. */
const MIN_OPEN = 50;

/** Returns the presentation after one of its events. */
export function withEvent(presentation: Presentation, event: PresentationEvent): Presentation {
  if ("questionId" in event) return withQuestion(presentation, event.questionId, event.question);
  if ("poll" in event) return withPoll(presentation, event);
  if (event.__typename === "PresentationChangedEvent") {
    const { isTakingQuestions, slides } = event.presentation;
    return { ...presentation, isTakingQuestions, slides };
  }
  return event.questions.reduce((changed, { id, supportCount }) => {
    const known = findQuestion(changed, id);
    return known ? withQuestion(changed, id, { ...known, supportCount }) : changed;
  }, presentation);
}

/** Returns whether the event changes what only a query shows: what depends on the viewer or language, or was not loaded. */
export function needsReload(presentation: Presentation, event: PresentationEvent): boolean {
  const { openQuestions, myQuestions, supportedQuestionIds, version } = presentation;
  const isCut = openQuestions.pageInfo.hasNextPage;
  if (event.__typename === "PresentationChangedEvent") return event.presentation.version !== version;
  if ("questions" in event) {
    const least = openQuestions.nodes.at(-1)?.supportCount ?? 0;
    return (
      isCut && event.questions.some(({ id, supportCount }) => supportCount > least && !findQuestion(presentation, id))
    );
  }
  if (!("questionId" in event)) return false;
  const { questionId, question } = event;
  if (!question && myQuestions.some(({ id }) => id === questionId)) return true;
  // The own support moves with a question into another one, and back.
  const wasMerged = findQuestion(presentation, questionId)?.state === "MERGED";
  if (
    question?.state === "MERGED"
      ? supportedQuestionIds.includes(questionId)
      : wasMerged && supportedQuestionIds.length > 0
  )
    return true;
  return isCut && openQuestions.nodes.length < MIN_OPEN;
}

export const ownSupport =
  (questionId: string, isSupported: boolean): Change =>
  (presentation) => {
    const others = presentation.supportedQuestionIds.filter((id) => id !== questionId);
    return { ...presentation, supportedQuestionIds: isSupported ? [...others, questionId] : others };
  };

export const ownAnswer =
  (pollId: string, myAnswer: Presentation["polls"][number]["myAnswer"]): Change =>
  (presentation) => ({
    ...presentation,
    polls: presentation.polls.map((poll) => (poll.id === pollId ? { ...poll, myAnswer } : poll)),
  });

function findQuestion(presentation: Presentation, questionId: string): Question | undefined {
  const { openQuestions, settledQuestions, myQuestions, shownQuestion } = presentation;
  return [
    ...openQuestions.nodes,
    ...settledQuestions.nodes,
    ...myQuestions,
    ...(shownQuestion ? [shownQuestion] : []),
  ].find(({ id }) => id === questionId);
}

/** Puts a question into the lists that fit its state. Null removes it from all but the own questions. */
function withQuestion(presentation: Presentation, id: string, question: Question | null): Presentation {
  const { openQuestions, settledQuestions, myQuestions, shownQuestion } = presentation;
  const place = (list: readonly Question[], belongs: boolean): Question[] =>
    [...list.filter((one) => one.id !== id), ...(question && belongs ? [question] : [])].sort(
      (a, b) => b.supportCount - a.supportCount || byId(a, b),
    );
  return {
    ...presentation,
    openQuestions: { ...openQuestions, nodes: place(openQuestions.nodes, question?.state === "OPEN") },
    settledQuestions: { ...settledQuestions, nodes: place(settledQuestions.nodes, question?.state !== "OPEN") },
    myQuestions: myQuestions.map((one) => (one.id === id && question) || one),
    shownQuestion: question?.isShown ? question : shownQuestion?.id === id ? null : shownQuestion,
  };
}

function withPoll(presentation: Presentation, event: Extract<PresentationEvent, { poll: unknown }>): Presentation {
  const { id } = event.poll;
  const known = presentation.polls.find((one) => one.id === id);
  const poll = { ...event.poll, myAnswer: known?.myAnswer ?? null };
  return {
    ...presentation,
    polls: [...presentation.polls.filter((one) => one !== known), poll].sort(byId),
    preparedPolls: presentation.preparedPolls.filter((one) => one.id !== id),
  };
}

/** Ids grow with the time at which their objects were created. */
const byId = (a: { readonly id: string }, b: { readonly id: string }): number => (a.id < b.id ? -1 : 1);
