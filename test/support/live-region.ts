/** What the live query of a region's card delivers, for the pure functions that read it. */

export const NOW = Date.parse("2027-03-01T10:00:00Z");

export const inSeconds = (seconds: number): string => new Date(NOW + seconds * 1000).toISOString();

/** An open region of 49 delegations without a lead, with five ideas and five minutes left for more. */
export function region(facts: Record<string, any> = {}): any {
  const { step = "IDEAS", secondsLeft = 300, textMinutes = 20, hasPlan = true, texts = [], ballots = [] } = facts;
  const { present = 49, ideaCount = 5, topics = [], ranking = null, rules = {}, quorumAt = ["OPEN_BALLOT"] } = facts;
  const modes = ["CONSENSUS", "RECORDED", "SECRET"];
  const body = { kind: "REGIONAL", mode: "CONSENSUS", modes, majorities: [], tallyVisibility: "TURNOUT", ...rules };
  const breakout = {
    id: "breakout",
    isOpen: facts.isOpen ?? true,
    plannedStep: hasPlan ? step : null,
    timerEndsAt: secondsLeft === null ? null : inSeconds(secondsLeft),
    plan: hasPlan ? { textMinutes } : null,
  };
  return {
    id: "region",
    state: facts.state ?? "OPEN",
    secretObstacle: facts.secretObstacle,
    splitEndsAt: facts.splitEndsAt ?? null,
    quorum: {
      presentCount: present,
      withoutVoteCount: facts.withoutVote ?? 0,
      requiredCount: 25,
      isMet: present >= 25,
    },
    appointments: facts.hasLead ? [{ role: "VICE_CHAIR" }] : [{ role: "RAPPORTEUR" }],
    conference: {
      ruleSet: { minimumSponsors: facts.minimumSponsors ?? 1, quorum: { at: quorumAt }, bodies: [body] },
    },
    ballots: { nodes: ballots },
    openBallots: ballots.filter(({ state }) => state !== "CLOSED"),
    plan: { id: "item", state: facts.itemState ?? "UNDER_DISCUSSION", breakout },
    ideas: { breakout: { ideaCount, topics, ideas: { nodes: facts.ideas ?? [] } } },
    ranking: { breakout: { ranking, topics, report: facts.report } },
    texts: { recommendations: texts },
    positions: {
      recommendations: texts.map(({ votingOrder }) => ({ amendments: votingOrder.map(({ amendment }) => amendment) })),
    },
    focus: facts.focus ?? null,
    focusComments: facts.focusComments,
    comments: facts.comments,
  };
}

export const ranking = (isOpen: boolean, answerCount = 30, id = "ranking") => ({
  id,
  isOpen,
  answerCount,
  expectedCount: 49,
});

/** A region whose time for the text is up. */
export const afterText = (facts: Record<string, any> = {}): any =>
  region({ step: "TEXT", secondsLeft: -1, ranking: ranking(false), ...facts });

/** An undecided text with one operative paragraph, written in English. */
export function text(id: string, { words = id, changes = [], languages = [], ...more }: Record<string, any> = {}): any {
  const paragraphs = [{ kind: "OPERATIVE", text: words }];
  return {
    id,
    title: id,
    state: "PROPOSED",
    isChairsText: false,
    sponsors: [{}],
    currentVersion: {
      number: 1,
      languages,
      shiftedReferences: [],
      correctedParagraphs: paragraphs,
      original: paragraphs,
    },
    waitingProposals: [],
    ballots: [],
    votingOrder: changes.map((amendment) => ({ amendment })),
    ...more,
  };
}

export const change = (id: string, opponentIds: string[] = [], canBeAgreed = opponentIds.length === 0) => ({
  id,
  canBeAgreed,
  proposedAt: inSeconds(-60),
  supporterIds: ["fiji"],
  opponentIds,
});

/** An open recorded vote on a whole text. */
export const ballot = (id: string, voted: number, age: number, more: Record<string, any> = {}): any => ({
  id,
  state: "OPEN",
  mode: "RECORDED",
  openedAt: inSeconds(-age),
  recommendation: { id: "text" },
  amendment: null,
  motion: null,
  turnout: { voted, eligible: 49, present: 49 },
  ...more,
});
