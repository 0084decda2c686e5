import { type Breakout, type Idea, ideasByTopic, type Topic } from "./breakout-state.js";

export const ORDERS = ["newest", "topic", "support"] as const;
export type Order = (typeof ORDERS)[number];

export interface Group {
  /** Null: the ideas that are in no topic, or all ideas. */
  readonly topic: Topic | null;
  readonly ideas: readonly Idea[];
}

/** Returns the ideas as a delegation reads them. The group without a topic is the last one. */
export function groupsOf(breakout: Breakout, order: Order): readonly Group[] {
  if (order === "topic") {
    const byTopic = ideasByTopic(breakout);
    return [...breakout.topics, null].map((topic) => ({ topic, ideas: byTopic.get(topic?.id ?? null)! }));
  }
  const all = [...breakout.ideas.values()];
  return [
    { topic: null, ideas: order === "newest" ? all.reverse() : all.sort((a, b) => b.supportCount - a.supportCount) },
  ];
}

/** Returns the groups with each idea at its place, and with its present words and support. Withdrawn ideas are left out. */
export const keepPlaces = (groups: readonly Group[], { ideas, topics }: Breakout): readonly Group[] =>
  groups.map((group) => ({
    topic: topics.find(({ id }) => id === group.topic?.id) ?? group.topic,
    ideas: group.ideas.flatMap(({ id }) => ideas.get(id) ?? []),
  }));

export const countIdeas = (groups: readonly Group[]): number =>
  groups.reduce((sum, { ideas }) => sum + ideas.length, 0);

export const haveSamePlaces = (a: readonly Group[], b: readonly Group[]): boolean => placesOf(a) === placesOf(b);

const placesOf = (groups: readonly Group[]): string =>
  groups.map(({ topic, ideas }) => [topic?.id, ideas.map(({ id }) => id)]).join(" ");
