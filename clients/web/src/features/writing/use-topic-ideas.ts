import { useEffect, useState } from "react";
import type { Client, CombinedError } from "urql";
import type {
  IdeaTopicFieldsFragment as Topic,
  WritingIdeaFragment as Idea,
  WritingTopicIdeasQueryVariables,
} from "../../api/generated/types.js";
import { WritingTopicIdeasDocument } from "../../api/generated/writing.js";
import { queryServer } from "../../live/repeated-queries.js";
import { locale } from "../../messages/messages.js";
import { useApp } from "../../parts/app-context.js";

export interface TopicIdeas {
  /** After a merge, the topic that has the ideas now. */
  readonly topic: Topic;
  readonly agendaItemId: string;
  /** The most supported first. */
  readonly ideas: readonly Idea[];
}

/** The pause between two loads, for each hundred ideas, in milliseconds. */
const PAUSE = 5_000;

/** Loads the ideas of a topic, and again while the tab is visible. Thousands of them would slow down the cache. */
export function useTopicIdeas(topicId: string) {
  const { urql } = useApp().api.uncached;
  const [state, setState] = useState<{ data?: TopicIdeas; error?: CombinedError | undefined }>({});
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    let [isMounted, pause] = [true, PAUSE];
    let timer: ReturnType<typeof setTimeout> | undefined;
    const load = async (isRepeated: boolean): Promise<void> => {
      const result = isRepeated && document.hidden ? {} : await loadIdeas(urql, topicId);
      if (!isMounted) return;
      setState((last) => ({ ...last, ...result }));
      if (result.data) pause = PAUSE * (1 + Math.floor(result.data.ideas.length / 100));
      timer = setTimeout(() => void load(true), pause);
    };
    void load(false);
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, [urql, topicId, attempt]);
  return { ...state, retry: () => setAttempt(attempt + 1) };
}

async function loadIdeas(urql: Client, id: string): Promise<{ data?: TopicIdeas; error?: CombinedError | undefined }> {
  const ideas: Idea[] = [];
  for (let after: string | null = null; ;) {
    const variables: WritingTopicIdeasQueryVariables = { id, after, locale: locale() };
    const { data, error } = await queryServer(urql, WritingTopicIdeasDocument, variables);
    const topic = data?.node;
    if (!topic || !("ideas" in topic)) return { error };
    if (topic.mergedInto) return loadIdeas(urql, topic.mergedInto.id);
    ideas.push(...topic.ideas.nodes);
    after = topic.ideas.pageInfo.endCursor;
    if (topic.ideas.pageInfo.hasNextPage) continue;
    // Staff may read hidden names, but the room often sees the screen on which they write.
    const shown = topic.breakout.hidesNames ? ideas.map((idea) => ({ ...idea, delegation: null })) : ideas;
    return {
      data: {
        topic,
        agendaItemId: topic.breakout.agendaItem.id,
        ideas: shown.sort((a, b) => b.supportCount - a.supportCount),
      },
    };
  }
}
