/** Something that the room waits for. `id`: the ballot, speech, round table, poll, amendment, ranking, breakout, idea, topic or text. */
export interface Asked {
  readonly kind:
    | "VOTE"
    | "CONSENSUS"
    | "FLOOR"
    | "CHECK_IN"
    | "STRAW_POLL"
    | "POLL"
    | "POSITION"
    | "PRIORITIES"
    | "IDEAS"
    // These ask only for a look.
    | "BREAKOUT"
    | "DRAFTING"
    | "STRAW_POLL_CHANGED";
  readonly id: string;
}

/** What one person of a delegation knows. asked-facts.ts derives it. What has not loaded yet is undefined. */
export interface Facts extends SeatFacts {
  readonly ballots?: readonly BallotFacts[] | undefined;
  readonly strawPoll?: StrawPollFacts | undefined;
  /** The open polls of the item's presentation that the person has not answered. */
  readonly pollIds?: readonly string[] | undefined;
  /** The changes of the paragraph in focus on which the delegation has no position. */
  readonly changeIds?: readonly string[] | undefined;
  readonly breakout?: BreakoutFacts | undefined;
  /** The ids of what the person has had on the screen. */
  readonly seenIds?: readonly string[] | undefined;
}

export interface SeatFacts {
  readonly roundTableId: string;
  readonly isOver: boolean;
  readonly mustCheckIn: boolean;
  /** Whether the person belongs to a member delegation with a seat. */
  readonly isMember: boolean;
  readonly isAdviser: boolean;
  /** The delegation's speech, if it has the floor. A point of order asks nothing. */
  readonly speechId: string | undefined;
  /** Whether a ballot is open, or its result is not announced yet. */
  readonly isVoting: boolean;
  /** The text that the room goes through. */
  readonly draftedId: string | undefined;
}

export interface BallotFacts {
  readonly id: string;
  readonly isConsensus: boolean;
  /** Whether the person can vote or object now. In a roll call, only while the delegation is called. */
  readonly mayVote: boolean;
  readonly hasVoted: boolean;
}

export interface StrawPollFacts {
  readonly id: string;
  readonly isOpen: boolean;
  readonly hasAnswered: boolean;
  /** Whether the chair has corrected or discarded it. */
  readonly hasChanged: boolean;
}

export interface BreakoutFacts {
  readonly id: string;
  readonly isOpen: boolean;
  readonly hasPosted: boolean;
  /** The idea or topic that the chair shows. */
  readonly shownId?: string | undefined;
  readonly ranking: { readonly id: string; readonly isOpen: boolean; readonly hasAnswered: boolean } | null;
}

/**
 * Returns what is asked of a person now, the most urgent first. It leaves out what they cannot do, what their delegation has
 * done, and what the screens hold back: a ballot covers straw polls, drafting and the breakout, and drafting covers the breakout.
 */
export function whatIsAsked(facts: Facts): readonly Asked[] {
  if (facts.isOver) return [];
  const { isVoting, draftedId, seenIds = [] } = facts;
  const maySpeak = facts.isMember && !facts.isAdviser;
  const strawPoll = isVoting ? undefined : facts.strawPoll;
  const isDrafting = !isVoting && draftedId !== undefined;
  const breakout = !isVoting && !isDrafting && facts.breakout?.isOpen ? facts.breakout : undefined;
  const ranking = breakout?.ranking;
  const asked: Asked[] = [];
  const ask = (kind: Asked["kind"], id: string | false | null | undefined): void =>
    void (id && asked.push({ kind, id }));
  const unseen = (id: string): string | false => !seenIds.includes(id) && id;
  for (const { id, isConsensus, mayVote, hasVoted } of facts.ballots ?? [])
    ask(isConsensus ? "CONSENSUS" : "VOTE", mayVote && !hasVoted && id);
  ask("FLOOR", facts.speechId);
  ask("CHECK_IN", facts.mustCheckIn && facts.roundTableId);
  ask("STRAW_POLL", maySpeak && strawPoll?.isOpen && !strawPoll.hasAnswered && strawPoll.id);
  for (const id of facts.pollIds ?? []) ask("POLL", id);
  for (const id of facts.changeIds ?? []) ask("POSITION", maySpeak && isDrafting && id);
  ask("PRIORITIES", maySpeak && ranking?.isOpen && !ranking.hasAnswered && ranking.id);
  ask("IDEAS", facts.isMember && breakout && !ranking && !breakout.hasPosted && breakout.id);
  ask("BREAKOUT", breakout && !ranking?.isOpen && unseen(breakout.shownId ?? breakout.id));
  ask("DRAFTING", isDrafting && unseen(draftedId));
  ask("STRAW_POLL_CHANGED", strawPoll?.hasAnswered && strawPoll.hasChanged && unseen(strawPoll.id));
  return asked;
}
