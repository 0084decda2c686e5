import type { IdeaTopic } from "../topics/idea-topic.entity.js";
import type { RankedTopic } from "./ranking.entity.js";

type Topic = Pick<IdeaTopic, "id" | "isRemoved" | "mergedIntoId">;

/** Counts the answers. `topics` includes the removed ones. Topics with the same count keep their order. */
export function rankTopics(topics: readonly Topic[], answers: readonly (readonly string[])[]): RankedTopic[] {
  const counts = new Map(
    topics.flatMap(({ id, isRemoved }) => (isRemoved ? [] : [[id, 0] as const])) as [string, number][],
  );
  for (const answer of answers) for (const id of currentTopicIds(topics, answer)) counts.set(id, counts.get(id)! + 1);
  const sorted = [...counts].sort(([, a], [, b]) => b - a);
  return sorted.map(([topicId, count]) => ({
    topicId,
    rank: sorted.findIndex(([, other]) => other === count) + 1,
    count,
  }));
}

/** The topic of an idea that staff have withdrawn is blank. The others keep their ranks. */
export function withoutBlankTopics(topics: readonly IdeaTopic[], result: readonly RankedTopic[]): RankedTopic[] {
  return result.filter(({ topicId }) => !topics.some(({ id, title }) => id === topicId && title === ""));
}

/** Whether a topic of this answer was deleted, also after a merge. An empty answer has lost all its topics. */
export function hasLostTopic(topics: readonly Topic[], ids: readonly string[]): boolean {
  return ids.length === 0 || ids.some((id) => isDeleted(topics, id));
}

/** Whether a topic was deleted, or merged into one that was. */
export function isDeleted(topics: readonly Topic[], id: string): boolean {
  return currentTopicIds(topics, [id]).length === 0;
}

/** Returns the topics that these ids stand for now, each once: a merged topic has become another, a deleted one nothing. */
export function currentTopicIds(topics: readonly Topic[], ids: readonly string[]): string[] {
  const find = (id: string | undefined): Topic | undefined => topics.find((topic) => topic.id === id);
  const current = ids.map((id) => find(find(id)?.mergedIntoId ?? id));
  return [...new Set(current.flatMap((topic) => (topic && !topic.isRemoved ? [topic.id] : [])))];
}
