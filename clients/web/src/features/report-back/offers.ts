import { pairsByCloseness } from "../../parts/languages/similarity.js";
import { type Arrangement, type Choices, type Group, groupsOf, groupWith, joined, stillValid } from "./joins.js";

/** One line below the cards: a join that is ticked, was taken back, or is suggested. */
export interface Offer {
  /** It stays the same when the line is ticked, so that the focus stays. */
  readonly key: string;
  /** From 0. It gives the letter. */
  readonly place: number;
  readonly letter: string;
  readonly group: Group;
  readonly kind: "ticked" | "unticked" | "suggested";
  /** For a suggestion that adds to a ticked join: the new topic. */
  readonly addedId?: string;
}

export type Pair = readonly [string, string];

const MAX_SUGGESTIONS = 4;

/** Returns the lines. Those of `before` keep their letters, and new ones follow in the order of the cards. A topic has at most one letter. */
export function offersOf(
  server: Arrangement,
  choices: Choices,
  pairs: readonly Pair[],
  before: readonly Offer[] = [],
): Offer[] {
  const groups = groupsOf(server, choices);
  const ticked = groups.filter(({ topicIds }) => topicIds.length > 1);
  const unticked = stillValid(server, choices.unticked).filter(
    ({ topicIds }) => topicIds.length > 1 && topicIds.every((id) => !groupWith(ticked, id)),
  );
  const order = [...server.topics.keys()];
  const firstOf = ({ topicIds }: Group): number => Math.min(...topicIds.map((id) => order.indexOf(id)));
  const suggested = suggestionsAmong(server, groups, pairs, unticked);
  const placeOf = placesAfter(before);
  return [
    ...ticked.map((group) => ({ group, kind: "ticked" as const })),
    ...unticked.map((group) => ({ group, kind: "unticked" as const })),
    ...suggested.filter(({ addedId }) => !addedId).map(({ group }) => ({ group, kind: "suggested" as const })),
  ]
    .sort((a, b) => firstOf(a.group) - firstOf(b.group))
    .map((line) => ({ ...line, place: placeOf(line.group) }))
    .sort((a, b) => a.place - b.place)
    .flatMap(({ group, kind, place }): Offer[] => {
      const letter = letterAt(place);
      const additions = suggested.filter((other) => other.addedId && groupWith([other.group], group.topicIds[0]!));
      return [
        { key: order[firstOf(group)]!, place, letter, group, kind },
        ...additions.map((addition) => ({
          ...addition,
          key: addition.addedId!,
          place,
          letter,
          kind: "suggested" as const,
        })),
      ];
    });
}

/** Returns a function that gives a group the place of an earlier line with one of its topics, or else a new one. Each is given once. */
function placesAfter(before: readonly Offer[]): (group: Group) => number {
  const free = new Set(before.filter(({ addedId }) => !addedId));
  let next = Math.max(-1, ...before.map(({ place }) => place)) + 1;
  return ({ topicIds }) => {
    const earlier = [...free].find(({ group }) => group.topicIds.some((id) => topicIds.includes(id)));
    return earlier && free.delete(earlier) ? earlier.place : next++;
  };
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
