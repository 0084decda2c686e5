import { type Breakout, type Idea, type Topic } from "./breakout-state.js";

export const ORDERS = ["newest", "topic"] as const;
export type Order = (typeof ORDERS)[number];

export interface Group {
  /** Null: the ideas that are in no topic, or all ideas. */
  readonly topic: Topic | null;
  readonly ideas: readonly Idea[];
}

/**
 * Returns the ideas as a delegation reads them: the newest first, which are the unread ones. By support, the first ideas would
 * always win. The group without a topic is the last one, and also has the ideas that are ranked as they are.
 */
export function groupsOf({ ideas, topics }: Breakout, order: Order): readonly Group[] {
  const all = [...ideas.values()].reverse();
  if (order === "newest") return [{ topic: null, ideas: all }];
  const groups = topics
    .map((topic) => ({ topic, ideas: all.filter((idea) => idea.topic?.id === topic.id) }))
    .filter((group) => !isLoneIdea(group.topic, group.ideas));
  const grouped = new Set(groups.flatMap((group) => group.ideas));
  return [...groups, { topic: null, ideas: all.filter((idea) => !grouped.has(idea)) }];
}

/** Returns whether a topic has nothing but the idea whose words are its title. */
export const isLoneIdea = ({ ideaId }: Topic, ideas: readonly Idea[]): boolean =>
  ideaId !== null && ideas.every(({ id }) => id === ideaId);

/** Returns the groups with each idea at its place, and with its present words and support. Withdrawn ideas are left out. */
export const keepPlaces = (groups: readonly Group[], { ideas, topics }: Breakout): readonly Group[] =>
  groups.map((group) => ({
    // The title of a deleted topic may be the words of an erased idea.
    topic: topics.find(({ id }) => id === group.topic?.id) ?? (group.topic?.ideaId ? null : group.topic),
    ideas: group.ideas.flatMap(({ id }) => ideas.get(id) ?? []),
  }));

export const countIdeas = (groups: readonly Group[]): number =>
  groups.reduce((sum, { ideas }) => sum + ideas.length, 0);

export const haveSamePlaces = (a: readonly Group[], b: readonly Group[]): boolean => placesOf(a) === placesOf(b);

const placesOf = (groups: readonly Group[]): string =>
  groups.map(({ topic, ideas }) => [topic?.id, ideas.map(({ id }) => id)]).join(" ");
