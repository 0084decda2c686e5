import { pairsByCloseness } from "../../parts/similarity.js";
import { type Arrangement, type Choices, type Group, groupsOf, groupWith, joined, stillValid } from "./joins.js";

/** One line below the cards: a join that is ticked, was taken back, or is suggested. */
export interface Offer {
  /** It stays the same when the line is ticked, so that the focus stays. */
  readonly key: string;
  readonly letter: string;
  readonly group: Group;
  readonly kind: "ticked" | "unticked" | "suggested";
  /** For a suggestion that adds to a ticked join: the new topic. */
  readonly addedId?: string;
}

export type Pair = readonly [string, string];

const MAX_SUGGESTIONS = 4;

/** Returns the lines in the order of the cards. A topic has at most one letter. */
export function offersOf(server: Arrangement, choices: Choices, pairs: readonly Pair[]): Offer[] {
  const groups = groupsOf(server, choices);
  const ticked = groups.filter(({ topicIds }) => topicIds.length > 1);
  const unticked = stillValid(server, choices.unticked).filter(
    ({ topicIds }) => topicIds.length > 1 && topicIds.every((id) => !groupWith(ticked, id)),
  );
  const order = [...server.topics.keys()];
  const firstOf = ({ topicIds }: Group): number => Math.min(...topicIds.map((id) => order.indexOf(id)));
  const suggested = suggestionsAmong(server, groups, pairs, unticked);
  return [
    ...ticked.map((group) => ({ group, kind: "ticked" as const })),
    ...unticked.map((group) => ({ group, kind: "unticked" as const })),
    ...suggested.filter(({ addedId }) => !addedId).map(({ group }) => ({ group, kind: "suggested" as const })),
  ]
    .sort((a, b) => firstOf(a.group) - firstOf(b.group))
    .flatMap(({ group, kind }, index): Offer[] => {
      const letter = letterAt(index);
      const additions = suggested.filter((other) => other.addedId && groupWith([other.group], group.topicIds[0]!));
      return [
        { key: order[firstOf(group)]!, letter, group, kind },
        ...additions.map((addition) => ({ ...addition, key: addition.addedId!, letter, kind: "suggested" as const })),
      ];
    });
}

function suggestionsAmong(
  server: Arrangement,
  groups: readonly Group[],
  pairs: readonly Pair[],
  unticked: readonly Group[],
): Pick<Offer, "group" | "addedId">[] {
  const used = new Set(unticked.flatMap(({ topicIds }) => topicIds));
  const found = pairs.flatMap((pair) => {
    const [first, second] = pair.map((id) => groupWith(groups, id));
    const singles = [first, second].flatMap((group) => (group?.topicIds.length === 1 ? group.topicIds : []));
    const group = first && second && joined(server, first, second);
    if (!group || singles.length === 0 || singles.some((id) => used.has(id))) return [];
    for (const id of singles) used.add(id);
    return singles.length === 1 ? { group, addedId: singles[0]! } : { group };
  });
  return found.slice(0, MAX_SUGGESTIONS);
}

/** A to Z, then A2. */
const letterAt = (index: number): string =>
  String.fromCharCode(65 + (index % 26)) + (index < 26 ? "" : Math.floor(index / 26) + 1);

export interface Worded {
  readonly id: string;
  readonly title: string;
  /** The ideas of the topic, if the viewer may read them. */
  readonly ideas: readonly string[];
}

/** For priorities that each have several ideas. One sentence shares much with another by chance, and needs more. */
const SIMILAR_IDEAS = 0.13;
const SIMILAR_SENTENCES = 0.2;

/** Returns the ids of priorities that have many words in common, the closest first. */
export function likelyPairs(priorities: readonly Worded[], question: string): Pair[] {
  return pairsByCloseness(priorities, ({ title, ideas }) => [title, ...ideas].join(" "), question)
    .filter(
      ({ pair, score }) => score >= (pair.every(({ ideas }) => ideas.length > 1) ? SIMILAR_IDEAS : SIMILAR_SENTENCES),
    )
    .map(({ pair: [first, second] }) => [first.id, second.id]);
}
