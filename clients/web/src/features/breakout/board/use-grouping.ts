import { use } from "react";
import {
  BoardCreateIdeaTopicDocument,
  BoardCreateTopicFromIdeaDocument,
  BoardDeleteIdeaTopicDocument,
  BoardMergeIdeaTopicsDocument,
  BoardMoveIdeaDocument,
} from "../../../api/generated/breakout-board.js";
import { t } from "../../../messages/messages.js";
import { idempotencyKey } from "../../../parts/forms/action.js";
import { detectLanguage } from "../../../../../../common/detect-language.js";
import { shortTitleOf } from "../../../parts/round-table/topic-title.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useReportChange } from "../../chair/undo.js";
import { writingLanguage } from "../../chair/writing-language.js";
import { BoardContext } from "./board-context.js";
import type { Idea, Topic } from "../state/breakout-state.js";

export interface Grouping {
  /** `idea` must be as the user saw it. If somebody else has moved it since, the server refuses. */
  readonly move: (idea: Idea, to: Topic | null) => Promise<void>;
  /** Moves ideas that are in no topic. One that cannot be moved does not hold back the others. */
  readonly moveAll: (ideas: readonly Idea[], to: Topic) => Promise<void>;
  /** Without a title, the topic gets the words of the idea. */
  readonly createTopic: (idea: Idea, title?: string) => Promise<void>;
  /** Says that a topic was created. Undo gives its ideas back. */
  readonly reportCreated: (topicId: string, fromTopicId: string | null) => void;
}

/** The idempotency keys of new topics whose request got no response, by input. A retry does not create a second topic. */
const unanswered = new Map<string, string>();

/** Changes that happen at once. The status line says what happened, with Undo, or why it did not. */
export function useGrouping(): Grouping {
  // Menus offer these also before there is a board, but do not run them then.
  const board = use(BoardContext)!;
  const { roundTable } = useRoundTable();
  const send = useSend();
  const report = useReportChange();
  const moveBetween = (ideaId: string, from: string | null, topicId: string | null) => {
    board.placed.add(ideaId);
    return send(BoardMoveIdeaDocument, { input: { ideaId, topicId, from: { topicId: from } } });
  };
  const move: Grouping["move"] = async (idea, to) => {
    const [fromId, toId] = [idea.topic?.id ?? null, to?.id ?? null];
    if (fromId === toId) return;
    const outcome = await moveBetween(idea.id, fromId, toId);
    if (outcome.kind !== "done") return report(outcome.message, null);
    const topic = to ? shortTitleOf(to) : t("board.notGrouped");
    report(t("board.moved", { name: board.authorOf(idea) ?? "?", topic }), () => moveBetween(idea.id, toId, fromId));
  };
  const moveAll: Grouping["moveAll"] = async (ideas, to) => {
    if (ideas.length === 0) return;
    const outcomes = await Promise.all(ideas.map(({ id }) => moveBetween(id, null, to.id)));
    const moved = ideas.filter((_, index) => outcomes[index]!.kind === "done");
    const problem = outcomes.find((outcome) => outcome.kind !== "done")?.message;
    if (moved.length === 0) return report(problem!, null);
    const done = t("board.add.done", { count: moved.length, of: ideas.length, topic: shortTitleOf(to) });
    report(problem ? `${done} ${problem}` : done, async () => {
      const undone = await Promise.all(moved.map(({ id }) => moveBetween(id, to.id, null)));
      return undone.find(({ kind }) => kind !== "done") ?? undone[0]!;
    });
  };
  const reportCreated: Grouping["reportCreated"] = (topicId, fromTopicId) =>
    report(t("board.created"), () =>
      fromTopicId
        ? send(BoardMergeIdeaTopicsDocument, { input: { topicId, intoTopicId: fromTopicId } })
        : send(BoardDeleteIdeaTopicDocument, { input: { topicId } }),
    );
  const createTopic: Grouping["createTopic"] = async (idea, typed = "") => {
    const fromTopicId = idea.topic?.id ?? null;
    const locale = detectLanguage(typed, writingLanguage(roundTable));
    const input = { breakoutId: board.id, title: typed, locale, ideaIds: [idea.id], fromTopicId };
    const request = JSON.stringify(input);
    const key = unanswered.get(request) ?? idempotencyKey();
    unanswered.set(request, key);
    const outcome = namingIdea(typed, [idea], idea)
      ? await send(BoardCreateTopicFromIdeaDocument, { input: { ideaId: idea.id, fromTopicId, idempotencyKey: key } })
      : await send(BoardCreateIdeaTopicDocument, { input: { ...input, idempotencyKey: key } });
    if (outcome.kind !== "unanswered") unanswered.delete(request);
    if (outcome.kind === "done") reportCreated(outcome.success.topic.id, fromTopicId);
    else report(outcome.message, null);
  };
  return { move, moveAll, createTopic, reportCreated };
}

/**
 * Returns the idea whose words name a new topic: without a title, `first`. The pasted words of one of `ideas` are not sent as a
 * title, because an erasure of the idea would not reach them.
 */
export function namingIdea(title: string, ideas: readonly Idea[], first: Idea | undefined): Idea | undefined {
  const plain = (words: string): string => words.replace(/\s+/g, " ").trim();
  return title ? ideas.find(({ body }) => plain(body) === plain(title)) : first;
}
