import type { LiveRegionStepSubscription, Locale } from "../../api/generated/types.js";
import { mayOpenWith } from "../../parts/round-table/quorum.js";
import { type Terms, usualTerms } from "../chair/usual-terms.js";
import { canEnd, isObjected, type RunningBallot, runningIn } from "./ballot-end.js";
import { currentTexts, isUndecided } from "./region-texts.js";

/** `secretObstacle` says why the server would refuse a secret ballot. */
export type Region = LiveRegionStepSubscription["table"] & { readonly secretObstacle?: string | null };
export type Text = NonNullable<Region["texts"]>["recommendations"][number];
type Position = NonNullable<Region["positions"]>["recommendations"][number]["amendments"][number];
/** An open amendment, with the positions on it. */
export type Change = Text["votingOrder"][number]["amendment"] & Position;

export type RegionStep =
  | { readonly kind: "open"; readonly roundTableId: string; readonly agendaItemId: string }
  | { readonly kind: "resume"; readonly roundTableId: string }
  | { readonly kind: "takeUp"; readonly agendaItemId: string }
  | {
      readonly kind: "ask";
      readonly breakoutId: string;
      readonly lastRankingId: string | null;
      readonly isAgain?: boolean;
    }
  | {
      readonly kind: "closeRanking";
      readonly rankingId: string;
      readonly answerCount: number;
      readonly expectedCount: number;
    }
  | { readonly kind: "agree"; readonly text: Text; readonly change: Change }
  | { readonly kind: "voteOnChange"; readonly text: Text; readonly change: Change; readonly terms: Terms }
  | { readonly kind: "voteOnTexts"; readonly questions: readonly { readonly text: Text; readonly terms: Terms }[] }
  /** `isEarly`: the ballots still wait for votes. */
  | { readonly kind: "end"; readonly ballots: readonly RunningBallot[]; readonly isEarly?: boolean };

/** What the chair should know beside the step. */
export type Note =
  | { readonly kind: "quorum" | "withoutVote" | "ready" | "canEnd"; readonly count: number }
  /** These hold up the ballot on a text, until somebody settles them on its page. */
  | { readonly kind: "needsWording" | "references"; readonly count: number; readonly textId: string }
  | { readonly kind: "fresh" | "unopposed" | "opposed" | "contested"; readonly change: Change }
  | { readonly kind: "sponsors"; readonly has: number; readonly required: number }
  | { readonly kind: "secret"; readonly sentence: string }
  | { readonly kind: "languages"; readonly languages: readonly Locale[] }
  | { readonly kind: "tooFewIdeas" | "addsTime" | "noAnswers" | "noText" | "undecided" | "ended" }
  | { readonly kind: "objectionTime" | "objected" | "rollCall" | "changeAdopted" | "changeRejected" };

export interface Guidance {
  readonly step: RegionStep | null;
  /** Whether the region cannot go on without the chair. Otherwise the step would come early. */
  readonly isWaiting: boolean;
  /** Whether the step needs a look at this region, so that the button for all regions leaves it out. */
  readonly needsCare: boolean;
  /** What the delegates are still to send. */
  readonly awaited: "ideas" | "priorities" | "texts" | "positions" | "votes" | null;
  readonly notes: readonly Note[];
}

/** The time that delegations have to answer a change that only its proposer supports, in milliseconds. */
const ANSWERING_TIME = 60_000;
/** What the clock adds for a region with too few ideas, in milliseconds. */
const ADDED_TIME = 120_000;

const NOTHING: Guidance = { step: null, isWaiting: false, needsCare: false, awaited: null, notes: [] };

/** Returns what comes next in a region of a split. `now` is the server's time, in milliseconds. */
export function regionStep(region: Region, now: number): Guidance {
  const { id: roundTableId, state, plan: item, quorum, conference } = region;
  if (!item || state === "CLOSED" || state === "CANCELLED") return NOTHING;
  if (region.ballots.nodes.length > 0) return ballotStep(runningIn(region), now);
  // Somebody has chosen each of these states, so only that region's button ends them.
  if (state === "SUSPENDED") return { ...NOTHING, step: { kind: "resume", roundTableId }, needsCare: true };
  if (item.state === "PENDING" && state === "OPEN")
    return { ...NOTHING, step: { kind: "takeUp", agendaItemId: item.id }, needsCare: true };
  if (item.state === "CLOSED" || item.state === "DEFERRED") return { ...NOTHING, notes: [{ kind: "ended" }] };
  if (state === "SCHEDULED" && (mayOpenWith(quorum) || !conference.ruleSet.quorum.at.includes("OPEN_SITTING")))
    return { ...NOTHING, step: { kind: "open", roundTableId, agendaItemId: item.id }, isWaiting: true };
  const guidance = priorityStep(region, now) ?? textStep(region, now);
  if (quorum.isMet) return guidance;
  const { requiredCount, presentCount, withoutVoteCount: count } = quorum;
  const notes: Note[] = [{ kind: "quorum", count: requiredCount - presentCount }];
  if (count > 0) notes.push({ kind: "withoutVote", count });
  return { ...guidance, notes: [...notes, ...guidance.notes] };
}

function ballotStep(ballots: readonly RunningBallot[], now: number): Guidance {
  const ready = ballots.filter((ballot) => canEnd(ballot, now));
  if (ready.length > 0) {
    const count = ready.filter(({ state }) => state !== "CLOSED").length;
    const notes: Note[] = count > 0 ? [{ kind: "canEnd", count }] : [];
    if (ready.some(isObjected)) notes.unshift({ kind: "objected" });
    return { ...NOTHING, step: { kind: "end", ballots: ready }, isWaiting: true, notes };
  }
  const votes = ballots.filter(({ mode }) => mode !== "CONSENSUS");
  if (votes.length === 0) return { ...NOTHING, awaited: "votes", notes: [{ kind: "objectionTime" }] };
  const notes: Note[] = votes.some(({ mode }) => mode === "ROLL_CALL") ? [{ kind: "rollCall" }] : [];
  return { ...NOTHING, step: { kind: "end", ballots: votes, isEarly: true }, needsCare: true, awaited: "votes", notes };
}

/** Null if the region is past its priorities. */
function priorityStep(region: Region, now: number): Guidance | null {
  const { id: breakoutId = "", isOpen, plannedStep, timerEndsAt } = region.plan?.breakout ?? {};
  const ranking = region.ranking?.breakout?.ranking;
  const hasClock = Boolean(plannedStep && timerEndsAt);
  const isDue = !hasClock && isTimeUp(region, now);
  if (ranking?.isOpen) {
    const { id: rankingId, answerCount, expectedCount } = ranking;
    const haveAllAnswered = answerCount > 0 && answerCount >= expectedCount;
    const isWaiting = isDue || (!hasClock && haveAllAnswered);
    return {
      ...NOTHING,
      step: { kind: "closeRanking", rankingId, answerCount, expectedCount },
      isWaiting,
      awaited: "priorities",
    };
  }
  const texts = textsOf(region);
  if (!isOpen || (plannedStep ? plannedStep !== "IDEAS" : ranking || texts.length > 0)) return null;
  const { ideaCount = 0, topics = [] } = region.ideas?.breakout ?? {};
  const ungrouped = ideaCount - topics.reduce((sum, topic) => sum + topic.ideaCount, 0);
  if (topics.length + ungrouped >= 2) {
    const step = { kind: "ask", breakoutId, lastRankingId: ranking?.id ?? null } as const;
    return { ...NOTHING, step, isWaiting: isDue, awaited: "ideas" };
  }
  if (texts.length > 0) return null;
  const notes: Note[] = [{ kind: "tooFewIdeas" }];
  if (hasClock && hasPassed(timerEndsAt, now + ADDED_TIME)) notes.push({ kind: "addsTime" });
  return { ...NOTHING, awaited: "ideas", notes };
}

function textStep(region: Region, now: number): Guidance {
  const { plan, plannedStep } = region.plan?.breakout ?? {};
  const texts = textsOf(region);
  const undecided = texts.filter(isUndecided);
  // The chair can have shortened the split, which leaves the clocks of the steps as they are.
  const isUp = isTimeUp(region, now) || hasPassed(region.splitEndsAt, now);
  if (undecided.length > 0) {
    // A plan without a text has no time for one.
    const isWaiting = plannedStep ? plannedStep === "TEXT" && isUp : Boolean(plan) || isUp;
    // Without the quorum, nothing can be agreed, and a vote would decide nothing.
    if (!region.quorum.isMet) return { ...NOTHING, isWaiting };
    const guidance = { ...NOTHING, isWaiting, ...(changeStep(region, undecided, now) ?? voteStep(region, undecided)) };
    return { ...guidance, notes: [...lastChangeNotes(texts), ...guidance.notes] };
  }
  if (texts.length > 0) return NOTHING;
  const again = unansweredStep(region);
  if (plannedStep !== "TEXT") return again;
  return { ...again, isWaiting: isUp, awaited: isUp ? null : "texts", notes: [...again.notes, { kind: "noText" }] };
}

/** A ranking that has closed without an answer can be repeated, but the other regions do not wait for that. */
function unansweredStep(region: Region): Guidance {
  const { id: breakoutId = "", isOpen } = region.plan?.breakout ?? {};
  const ranking = region.ranking?.breakout?.ranking;
  if (ranking?.answerCount !== 0) return NOTHING;
  const step = { kind: "ask", breakoutId, lastRankingId: ranking.id, isAgain: true } as const;
  return { ...NOTHING, ...(isOpen && { step, needsCare: true }), notes: [{ kind: "noAnswers" }] };
}

/** Says how the region's last ballot has ended, if it was on a change. The card shows no other trace of it. */
function lastChangeNotes(texts: readonly Text[]): Note[] {
  // Ids grow with time.
  const [last] = texts.flatMap(({ ballots }) => ballots).sort((a, b) => (a.id < b.id ? 1 : -1));
  if (last?.state !== "DECLARED" || !last.amendment || last.isAgreement) return [];
  const outcome = last.decision?.outcome;
  if (outcome === "ADOPTED") return [{ kind: "changeAdopted" }];
  return outcome === "NOT_ADOPTED" ? [{ kind: "changeRejected" }] : [];
}

function changeStep(region: Region, texts: readonly Text[], now: number): Partial<Guidance> | null {
  const text = texts.find(({ votingOrder }) => votingOrder.length > 0);
  if (!text) return null;
  const { amendment } = text.votingOrder[0]!;
  const positions = region.positions?.recommendations.flatMap(({ amendments }) => amendments);
  const change = { ...amendment, ...positions!.find(({ id }) => id === amendment.id)! };
  const wording = wordingNotes(texts);
  if (change.canBeAgreed) {
    const step = { kind: "agree", text, change } as const;
    const isFresh = change.supporterIds.length < 2 && !hasPassed(change.proposedAt, now - ANSWERING_TIME);
    const notes: Note[] = [{ kind: isFresh ? "fresh" : "unopposed", change }, ...wording];
    return { step, notes, ...(isFresh && { isWaiting: false, needsCare: true, awaited: "positions" }) };
  }
  const isOpposed = change.opponentIds.length > 0;
  const terms = termsOf(region, text, change.id, isOpposed);
  const notes: Note[] = [{ kind: isOpposed ? "opposed" : "contested", change }, ...wording];
  const obstacle = obstacleToMode(region, terms);
  return obstacle ? { notes: [obstacle, ...notes] } : { step: { kind: "voteOnChange", text, change, terms }, notes };
}

/** The same question again may fail again, so such texts come last. */
function voteStep(region: Region, texts: readonly Text[]): Partial<Guidance> {
  const obstacles = texts.map(
    (text) => obstacleTo(region, text) ?? obstacleToMode(region, termsOf(region, text, null, false)),
  );
  const possible = texts
    .filter((text, index) => !obstacles[index] && text.waitingProposals.length === 0)
    .map((text) => ({ text, terms: termsOf(region, text, null, false) }));
  const plain = possible.filter(({ text, terms }) => !undecidedModes(text).includes(terms.mode));
  const questions = plain.length > 0 ? plain : possible;
  const notes: Note[] = [...wordingNotes(texts), ...obstacles.filter((note) => note !== null).slice(0, 1)];
  if (questions.some(({ text }) => undecidedModes(text).length > 0)) notes.push({ kind: "undecided" });
  if (plain.length > 0) notes.push({ kind: "ready", count: plain.length });
  const step = questions.length > 0 ? ({ kind: "voteOnTexts", questions } as const) : null;
  return { step, needsCare: step !== null && plain.length === 0, notes };
}

/** Without a lead, nobody in the region can tell agreement from inattention. So the delegations vote, as they do on what is opposed. */
function termsOf(region: Region, text: Text, amendmentId: string | null, isOpposed: boolean): Terms {
  const rules = rulesOf(region);
  const hasLead = region.appointments.some(({ role }) => role === "FACILITATOR" || role === "VICE_CHAIR");
  const wantsVote = !hasLead || (isOpposed && rules?.mode === "CONSENSUS");
  const isRecorded = wantsVote && rules?.modes.includes("RECORDED");
  return usualTerms(text, amendmentId, isRecorded ? { ...rules!, mode: "RECORDED" } : rules);
}

function obstacleTo(region: Region, { id, isChairsText, sponsors, currentVersion }: Text): Note | null {
  const { length: count } = currentVersion.shiftedReferences;
  if (count > 0) return { kind: "references", count, textId: id };
  const required = region.conference.ruleSet.minimumSponsors;
  if (!isChairsText && sponsors.length < required) return { kind: "sponsors", has: sponsors.length, required };
  const languages = currentVersion.languages
    .filter(({ conformity }) => conformity !== "ORIGINAL" && conformity !== "CONFORMED")
    .map(({ locale }) => locale);
  return rulesOf(region)?.hasLanguageGate && languages.length > 0 ? { kind: "languages", languages } : null;
}

function obstacleToMode({ secretObstacle }: Region, { mode }: Terms): Note | null {
  return mode === "SECRET" && secretObstacle ? { kind: "secret", sentence: secretObstacle } : null;
}

function wordingNotes(texts: readonly Text[]): Note[] {
  const count = texts.flatMap(({ waitingProposals }) => waitingProposals).length;
  const text = texts.find(({ waitingProposals }) => waitingProposals.length > 0);
  return text ? [{ kind: "needsWording", count, textId: text.id }] : [];
}

/** Returns the modes in which an undecided text was put to the region already. */
const undecidedModes = ({ ballots }: Text): string[] =>
  ballots
    .filter(({ state, amendment, motion }) => state === "DECLARED" && !amendment && !motion)
    .map(({ mode }) => mode);

const textsOf = ({ texts, ranking }: Region): Text[] =>
  currentTexts(texts?.recommendations ?? [], ranking?.breakout?.ranking?.id);

export const votesInSecret = (region: Region | undefined): boolean => !!region && rulesOf(region)?.mode === "SECRET";

const rulesOf = ({ conference }: Region) => conference.ruleSet.bodies.find(({ kind }) => kind === "REGIONAL");

const isTimeUp = ({ plan }: Region, now: number): boolean => hasPassed(plan?.breakout?.timerEndsAt, now);

const hasPassed = (time: string | null | undefined, now: number): boolean => Boolean(time) && Date.parse(time!) <= now;
