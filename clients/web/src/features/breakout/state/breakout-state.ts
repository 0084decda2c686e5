import type {
  BreakoutEventsSubscription,
  BreakoutPlanFragment,
  BreakoutQuery,
  BreakoutSettingsFragment,
  IdeaFieldsFragment,
  IdeaPageFragment,
  IdeaTopicFieldsFragment,
  Locale,
  OurChoiceFragment,
  RankingFieldsFragment,
} from "../../../api/generated/types.js";

export type BreakoutEvent = BreakoutEventsSubscription["roundTableEvents"];
export type LoadedBreakout = Extract<BreakoutQuery["node"], { topics: unknown }>;
export type LoadedIdea = IdeaPageFragment["edges"][number]["node"];
export type Topic = IdeaTopicFieldsFragment;
export type Ranking = RankingFieldsFragment;
export type OurChoice = OurChoiceFragment;

export interface Idea extends IdeaFieldsFragment {
  /** When its event arrived, in monotonic milliseconds. Undefined if it was there before. */
  readonly arrivedAt?: number | undefined;
}

/** The priorities of the viewer's delegation. */
export interface Answer extends Choice {
  readonly rankingId: string;
  /** Whether it has come from another device since the breakout was loaded. */
  readonly isColleagues?: boolean;
}

export interface Choice {
  /** Null if a colleague gave the answer and it is not loaded, because events do not contain it. */
  readonly topicIds: readonly string[] | null;
  /** Whether it named a topic that was then deleted. */
  readonly hasLostTopic?: boolean;
}

/** What the chair shows on all screens. Its idea or topic can be missing for a moment, while events catch up. */
export interface Shown {
  readonly kind: "IDEA" | "TOPIC";
  readonly id: string;
}

/** The plan of a split, and where the region is in it. */
export type Plan = Readonly<Pick<BreakoutPlanFragment, "plan" | "plannedStep">>;

/** A breakout as one viewer knows it. */
export interface Breakout extends Plan {
  readonly id: string;
  readonly isOpen: boolean;
  readonly hidesNames: boolean;
  /** Null: the title of the agenda item is the question. */
  readonly question: Readonly<Record<Locale, string | null>>;
  readonly questionLocale: Locale | null;
  /** Oldest first. */
  readonly ideas: ReadonlyMap<string, Idea>;
  readonly topics: readonly Topic[];
  /** The topics that events have removed, each with the topic that it was merged into, or null if it was deleted. */
  readonly removed: ReadonlyMap<string, string | null>;
  readonly ranking: Ranking | null;
  readonly shown: Shown | null;
  /** By the server's clock. It stays when the time is up. */
  readonly timerEndsAt: string | null;
  /** The ids of the ideas of the viewer's delegation. With hidden names, events do not add to them. */
  readonly ours: ReadonlySet<string>;
  /** The ids of the ideas that it supports. With hidden names, `useOwnSupport` keeps them current. */
  readonly supported: ReadonlySet<string>;
  readonly answer: Answer | null;
  /** What the delegation last named before the latest ranking. It does not count until it is sent again. */
  readonly earlier: Choice | null;
  /** The delegations that count in the latest ranking. Complete only for staff. */
  readonly answered: { readonly rankingId: string; readonly ids: readonly string[] } | null;
}

export type Change = (breakout: Breakout) => Breakout;

/** Who receives events, and when. */
export interface Reader {
  readonly delegationId: string | null;
  readonly now: number;
}

export function breakoutOf(loaded: LoadedBreakout, ideas: readonly LoadedIdea[]): Breakout {
  const { id, topics, ranking } = loaded;
  const topicIds = ranking?.ourPriorities?.map((topic) => topic.id);
  return {
    id,
    ...settingsOf(loaded),
    ...planOf(loaded),
    ideas: new Map(ideas.map((idea) => [idea.id, idea])),
    topics,
    removed: new Map(),
    ranking: withoutErased(ranking),
    shown: shownOf(loaded.shownIdea?.id, loaded.shownTopic?.id),
    timerEndsAt: loaded.timerEndsAt,
    ours: new Set(loaded.ourIdeaIds),
    supported: new Set(loaded.supportedIdeaIds),
    answer: ranking && topicIds ? { rankingId: ranking.id, topicIds, ...lossIn(ranking) } : null,
    earlier: ranking && earlierIn(ranking),
    answered: ranking && { rankingId: ranking.id, ids: ranking.answeredDelegationIds ?? [] },
  };
}

/** A copy that events change in place. */
type Copy = { -readonly [Key in keyof Breakout]: Breakout[Key] } & {
  ideas: Map<string, Idea>;
  ours: Set<string>;
  supported: Set<string>;
};

/**
 * Returns the breakout after these events. They may be older than what was loaded, and their objects newer than they are: the
 * state is right after the last one. Ideas that do not change stay the same objects, so their rows are not drawn again.
 */
export function withEvents(breakout: Breakout, events: readonly BreakoutEvent[], reader: Reader): Breakout {
  const copy: Copy = {
    ...breakout,
    ideas: new Map(breakout.ideas),
    ours: new Set(breakout.ours),
    supported: new Set(breakout.supported),
  };
  for (const event of events) {
    if ("ideaId" in event) applyIdea(copy, event, reader);
    if (event.__typename === "IdeaSupportChangedEvent") applySupport(copy, event, reader);
    if ("shownIdeaId" in event) copy.shown = shownOf(event.shownIdeaId, event.shownTopicId);
    if ("timerEndsAt" in event) copy.timerEndsAt = event.timerEndsAt;
    if ("topic" in event) applyTopic(copy, event);
    if ("ranking" in event) applyRanking(copy, event, reader);
    if ("breakout" in event && "isOpen" in event.breakout) copy.isOpen = event.breakout.isOpen;
    if ("breakout" in event && "hidesNames" in event.breakout) Object.assign(copy, settingsOf(event.breakout));
    if ("breakout" in event && "plan" in event.breakout) Object.assign(copy, planOf(event.breakout));
    if ("breakout" in event && "ranking" in event.breakout) copy.ranking = event.breakout.ranking;
    if (event.__typename === "IdeaTopicDeletedEvent" && event.breakout.ranking) {
      const { id: rankingId, answeredDelegationIds } = event.breakout.ranking;
      copy.answered = { rankingId, ids: answeredDelegationIds ?? [] };
    }
  }
  return { ...copy, ranking: withoutErased(copy.ranking) };
}

export const withOwnIdea =
  (id: string): Change =>
  (breakout) => ({ ...breakout, ours: new Set(breakout.ours).add(id) });

export const withOwnSupport =
  (id: string, isSupported: boolean): Change =>
  (breakout) => {
    const supported = new Set(breakout.supported);
    supported[isSupported ? "add" : "delete"](id);
    return { ...breakout, supported };
  };

export const withOwnAnswer =
  (rankingId: string, topicIds: readonly string[]): Change =>
  (breakout) => ({ ...breakout, answer: currentAnswer(breakout, { rankingId, topicIds }) });

/** Notes the answer that the server has. `sentIds`: what this device has last tried to send. */
export const withLoadedAnswer =
  (rankingId: string, topicIds: readonly string[], sentIds: readonly string[] | null): Change =>
  (breakout) => {
    const isLoaded = (ids: readonly string[] | null): boolean =>
      ids !== null && isSameChoice(currentIds(breakout, ids), currentIds(breakout, topicIds));
    if (breakout.answer?.rankingId === rankingId && isLoaded(breakout.answer.topicIds)) return breakout;
    return { ...breakout, answer: currentAnswer(breakout, { rankingId, topicIds, isColleagues: !isLoaded(sentIds) }) };
  };

export const withLoadedEarlier =
  (loaded: OurChoice): Change =>
  (breakout) => {
    const earlier = earlierIn(loaded);
    return { ...breakout, earlier: earlier && currentAnswer(breakout, earlier) };
  };

/** Returns the topics that these have been merged into, each once. The others stay, also if they were deleted. */
export function followMerges({ removed }: Breakout, topicIds: readonly string[]): string[] {
  const follow = (id: string): string => {
    const intoId = removed.get(id);
    return intoId ? follow(intoId) : id;
  };
  return [...new Set(topicIds.map(follow))];
}

export const isSameChoice = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && a.every((id) => b.includes(id));

/** Returns the ideas of each topic, most supported first, and under `null` those in no topic, newest first. */
export function ideasByTopic({ ideas, topics }: Breakout): ReadonlyMap<string | null, readonly Idea[]> {
  const ungrouped: Idea[] = [];
  const groups = new Map<string | null, Idea[]>(topics.map(({ id }) => [id, []]));
  // An idea can name a topic whose event has not arrived yet.
  for (const idea of ideas.values()) (groups.get(idea.topic?.id ?? null) ?? ungrouped).push(idea);
  for (const group of groups.values()) group.sort((a, b) => b.supportCount - a.supportCount);
  return groups.set(null, ungrouped.reverse());
}

/** Returns how many delegations can answer. Check-ins cause no event of the breakout, so they come from the seats. */
export function expectedAnswers(ranking: Ranking, seats: readonly Seat[]): number {
  const { isOpen, expectedCount } = ranking;
  return isOpen ? Math.max(expectedCount, awaitedSeats(ranking, seats).length) : expectedCount;
}

/** Returns the seats of the members that are present, and whose priorities do not count in another region. */
export function awaitedSeats<One extends Seat>({ countedElsewhereIds }: Ranking, seats: readonly One[]): One[] {
  return seats.filter(
    ({ isPresent, delegation }) =>
      isPresent && delegation.kind === "MEMBER" && !countedElsewhereIds.includes(delegation.id),
  );
}

interface Seat {
  readonly isPresent: boolean;
  readonly delegation: { readonly id: string; readonly kind: string };
}

type EventWith<Field extends string> = Extract<BreakoutEvent, Record<Field, unknown>>;

const settingsOf = ({ isOpen, hidesNames, questionLocale, AR, EN, ES, FR }: BreakoutSettingsFragment) => ({
  isOpen,
  hidesNames,
  questionLocale,
  question: { AR, EN, ES, FR },
});

const planOf = ({ plan, plannedStep }: Plan): Plan => ({ plan, plannedStep });

/** A closed result still names the topic of an erased idea, which has no words. */
function withoutErased(ranking: Ranking | null): Ranking | null {
  const result = ranking?.result?.filter(({ topic }) => topic.titles.some(({ title }) => title !== ""));
  return ranking && result && result.length < ranking.result!.length ? { ...ranking, result } : ranking;
}

const shownOf = (ideaId: string | null | undefined, topicId: string | null | undefined): Shown | null =>
  ideaId ? { kind: "IDEA", id: ideaId } : topicId ? { kind: "TOPIC", id: topicId } : null;

const lossIn = ({ hasOurChoiceLostTopic }: OurChoice) => hasOurChoiceLostTopic && { hasLostTopic: true };

const earlierIn = (loaded: OurChoice): Choice | null =>
  loaded.ourEarlierPriorities ? { topicIds: loaded.ourEarlierPriorities.map(({ id }) => id), ...lossIn(loaded) } : null;

const currentIds = (breakout: Breakout, topicIds: readonly string[]): string[] =>
  followMerges(breakout, topicIds).filter((id) => !breakout.removed.has(id));

/** Returns the answer as the server counts it: after merges, and without deleted topics. */
function currentAnswer<One extends Choice>(breakout: Breakout, answer: One): One {
  if (!answer.topicIds) return answer;
  const hasLostTopic = followMerges(breakout, answer.topicIds).some((id) => breakout.removed.has(id));
  return { ...answer, topicIds: currentIds(breakout, answer.topicIds), ...(hasLostTopic && { hasLostTopic }) };
}

function applyIdea({ ideas, ours }: Copy, { ideaId, idea }: EventWith<"ideaId">, reader: Reader): void {
  if (!idea) return void ideas.delete(ideaId);
  const known = ideas.get(ideaId);
  ideas.set(ideaId, { ...idea, arrivedAt: known ? known.arrivedAt : reader.now });
  if (idea.delegation?.id === reader.delegationId) ours.add(ideaId);
}

function applySupport({ ideas, supported }: Copy, event: EventWith<"changes">, reader: Reader): void {
  for (const { id, supportCount } of event.ideas) {
    const known = ideas.get(id);
    if (known && known.supportCount !== supportCount) ideas.set(id, { ...known, supportCount });
  }
  for (const { ideaId, delegationId, isSupported } of event.changes ?? [])
    if (delegationId === reader.delegationId) supported[isSupported ? "add" : "delete"](ideaId);
}

function applyTopic(copy: Copy, event: EventWith<"topic">): void {
  const { topic } = event;
  if (event.__typename === "IdeaTopicMergedEvent") return removeTopic(copy, topic.id, event.into.id);
  if (event.__typename === "IdeaTopicDeletedEvent") return removeTopic(copy, topic.id, null);
  const current = (one: Topic): Topic => (one.id === topic.id ? topic : one);
  copy.topics = copy.topics.map(current);
  if (copy.ranking?.result)
    copy.ranking = {
      ...copy.ranking,
      result: copy.ranking.result.map((row) => ({ ...row, topic: current(row.topic) })),
    };
  if (event.__typename !== "IdeaTopicCreatedEvent") return;
  if (!copy.topics.includes(topic)) copy.topics = [...copy.topics, topic];
  for (const id of event.ideaIds) move(copy, id, topic.id);
}

/** The ideas and priorities of the topic go to `intoId`. */
function removeTopic(copy: Copy, id: string, intoId: string | null): void {
  copy.topics = copy.topics.filter((topic) => topic.id !== id);
  for (const idea of copy.ideas.values()) if (idea.topic?.id === id) move(copy, idea.id, intoId);
  copy.removed = new Map(copy.removed).set(id, intoId);
  copy.answer &&= currentAnswer(copy, copy.answer);
  copy.earlier &&= currentAnswer(copy, copy.earlier);
}

function move({ ideas }: Copy, ideaId: string, topicId: string | null): void {
  const idea = ideas.get(ideaId);
  if (idea) ideas.set(ideaId, { ...idea, topic: topicId ? { __typename: "IdeaTopic", id: topicId } : null });
}

function applyRanking(copy: Copy, event: EventWith<"ranking">, reader: Reader): void {
  const { id: rankingId } = (copy.ranking = event.ranking);
  if (event.__typename === "RankingOpenedEvent" && copy.answer && copy.answer.rankingId !== rankingId)
    [copy.earlier, copy.answer] = [copy.answer, null];
  if (event.__typename !== "RankingAnsweredEvent" || !event.answeredBy) return;
  const { id } = event.answeredBy;
  const ids = copy.answered?.rankingId === rankingId ? copy.answered.ids : [];
  if (event.isTakenBack) copy.answered = { rankingId, ids: ids.filter((other) => other !== id) };
  else if (!ids.includes(id)) copy.answered = { rankingId, ids: [...ids, id] };
  if (id !== reader.delegationId) return;
  if (event.isTakenBack) copy.answer = null;
  else if (copy.answer?.rankingId !== rankingId) copy.answer = { rankingId, topicIds: null };
}
