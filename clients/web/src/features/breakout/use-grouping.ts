import { use } from "react";
import {
  BoardCreateIdeaTopicDocument,
  BoardDeleteIdeaTopicDocument,
  BoardMergeIdeaTopicsDocument,
  BoardMoveIdeaDocument,
} from "../../api/generated/breakout-board.js";
import { t } from "../../messages/messages.js";
import { idempotencyKey } from "../../parts/action.js";
import { detectLanguage } from "../../parts/detect-language.js";
import { titleOf } from "../../parts/topic-title.js";
import { useSend } from "../../parts/use-send.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { writingLanguage } from "../chair/writing-language.js";
import { BoardContext } from "./board-context.js";
import type { Idea, Topic } from "./breakout-state.js";

export interface Grouping {
  /** `idea` must be as the user saw it. If somebody else has moved it since, the server refuses. */
  readonly move: (idea: Idea, to: Topic | null) => Promise<void>;
  /** Without a title, the topic gets a number, and the cursor goes to its title. */
  readonly createTopic: (idea?: Idea, title?: string) => Promise<void>;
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
    const topic = to ? titleOf(to) : t("board.notGrouped");
    report(t("board.moved", { name: board.authorOf(idea) ?? "?", topic }), () => moveBetween(idea.id, toId, fromId));
  };
  const createTopic: Grouping["createTopic"] = async (idea, typed) => {
    const { breakout, nameTopic } = board;
    const title = typed || freeTitle(breakout.topics);
    const fromTopicId = idea?.topic?.id ?? null;
    const ideaIds = idea ? [idea.id] : [];
    const locale = detectLanguage(typed ?? "", writingLanguage(roundTable));
    const input = { breakoutId: breakout.id, title, locale, ideaIds, fromTopicId };
    const request = JSON.stringify(input);
    const key = unanswered.get(request) ?? idempotencyKey();
    unanswered.set(request, key);
    const outcome = await send(BoardCreateIdeaTopicDocument, { input: { ...input, idempotencyKey: key } });
    if (outcome.kind !== "unanswered") unanswered.delete(request);
    if (outcome.kind !== "done") return report(outcome.message, null);
    const topicId = outcome.success.topic.id;
    if (!typed) nameTopic(topicId);
    report(t("board.created"), () =>
      fromTopicId
        ? send(BoardMergeIdeaTopicsDocument, { input: { topicId, intoTopicId: fromTopicId } })
        : send(BoardDeleteIdeaTopicDocument, { input: { topicId } }),
    );
  };
  return { move, createTopic };
}

function freeTitle(topics: readonly Topic[], number = topics.length + 1): string {
  const title = t("board.numberedTopic", { number });
  return topics.some((topic) => titleOf(topic) === title) ? freeTitle(topics, number + 1) : title;
}
