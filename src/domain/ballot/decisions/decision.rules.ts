import { hasQuorum, requiredPresence } from "../../conference/rule-sets/quorum.rules.js";
import type { MajorityRule, QuorumRule } from "../../conference/rule-sets/rule-set.rules.js";
import { Outcome } from "../ballot.enums.js";
import { baseOf, describeMajority, type Tally, type VoteCounts, votesNeeded } from "../majority.rules.js";
import { VERDICT } from "../outcome.rules.js";

/** All values that a decision is based on. */
export interface DecisionInput {
  readonly majority: MajorityRule;
  readonly quorum: Pick<QuorumRule, "numerator" | "denominator" | "strict" | "number" | "measure">;
  readonly tally: Tally;
  /** Objections to a consensus; null for a ballot in which votes are cast. */
  readonly objections: number | null;
  readonly members: number;
  /** The number of delegations from which the quorum is calculated. */
  readonly quorumBase: number;
  readonly eligible: number;
  readonly presentAtOpen: number;
  /** How many delegations of the quorum base count as present: they are eligible, and are checked in or took part. */
  readonly presentAtClose: number;
  /** How many eligible delegations count as present. */
  readonly eligiblePresent: number;
}

export interface Verdict {
  readonly outcome: Outcome;
  /** How many delegations had to be present, or how many votes had to be cast. */
  readonly quorum: number;
  /** How many votes for were needed, given the base of the majority; 0 for a consensus. */
  readonly threshold: number;
  /** Votes for minus the threshold; for a consensus, minus the number of objections. */
  readonly margin: number;
  /** English. Stored and recorded in the audit trail. */
  readonly explanation: string;
}

/** Decides a ballot. A pure function, so the decision can be repeated later. */
export function decide(input: DecisionInput): Verdict {
  const { tally, objections } = input;
  const isConsensus = objections !== null;
  // A consensus needs no votes, and a single objection prevents it.
  const needed = isConsensus ? 0 : votesNeeded(input.majority, countsOf(input));
  const adopted = isConsensus ? objections === 0 : tally.for >= needed;
  const isQuorate = hasQuorum(input.quorum, input.quorumBase, countedForQuorum(input));
  const outcome = !isQuorate ? Outcome.NO_QUORUM : adopted ? Outcome.ADOPTED : Outcome.NOT_ADOPTED;
  const quorum = requiredPresence(input.quorum, input.quorumBase);
  return {
    outcome,
    quorum,
    threshold: needed,
    margin: isConsensus ? 0 - objections : tally.for - needed,
    explanation: explain(input, outcome, quorum),
  };
}

/** Returns the number that is compared with the quorum. */
export function countedForQuorum({ quorum, tally, objections, presentAtClose }: DecisionInput): number {
  if (quorum.measure === "PRESENCE" || objections !== null) return presentAtClose;
  return tally.for + tally.against + (quorum.measure === "CAST" ? 0 : tally.abstain);
}

const countsOf = ({ tally, members, eligiblePresent }: DecisionInput): VoteCounts => ({
  tally,
  members,
  present: eligiblePresent,
});

/** Returns what may be published if the counts of a secret ballot are withheld. It must not depend on the counts. */
export function withoutCounts(
  input: DecisionInput,
  verdict: Verdict,
): Pick<Verdict, "outcome" | "quorum" | "explanation"> {
  const { outcome, quorum } = verdict;
  const { for: y, against: n, abstain: a } = input.tally;
  // The number of abstentions must stay unknown, so a quorum of votes for and against is named without the count.
  const presence =
    input.quorum.measure === "CAST" ? `The quorum is ${quorum} votes for and against.` : describeQuorum(input, quorum);
  const turnout = `${y + n + a} of ${input.eligible} delegations voted. The rules do not allow the counts to be published, so they were not stored.`;
  const again = outcome === Outcome.NO_QUORUM ? " The ballot may be run again." : "";
  return { outcome, quorum, explanation: `${VERDICT[outcome]}: ${turnout} ${presence}${again}` };
}

function explain(input: DecisionInput, outcome: Outcome, quorum: number): string {
  const presence = describeQuorum(input, quorum);
  if (outcome === Outcome.NO_QUORUM) return `${VERDICT[outcome]}: ${presence} The ballot may be run again.`;
  if (input.objections !== null) {
    const said =
      input.objections === 0
        ? "Nobody objected."
        : `${plural(input.objections, "objection")} recorded; a vote may be asked for.`;
    return `${VERDICT[outcome]}${input.objections === 0 ? " by consensus" : ""}: ${said} ${presence}`;
  }
  const { for: y, against: n, abstain: a } = input.tally;
  const silent = input.eligible - y - n - a;
  const votes = `${y} for, ${n} against, ${plural(a, "abstention")}, ${silent} of ${input.eligible} entitled did not vote.`;
  return `${VERDICT[outcome]}: ${votes} ${reason(input)} ${presence}`;
}

function describeQuorum(input: DecisionInput, quorum: number): string {
  const { measure } = input.quorum;
  const counted = countedForQuorum(input);
  if (measure === "PRESENCE" || input.objections !== null)
    return `${counted} of ${input.quorumBase} delegations were present; the quorum is ${quorum}.`;
  const votes = measure === "CAST" ? "votes for and against" : "votes";
  return `${counted} ${votes} count for the quorum of ${quorum}.`;
}

/** Explains the majority with its numbers, for example "At least 2/3 of the votes for and against: 92 of 142, 95 needed." */
function reason(input: DecisionInput): string {
  const { for: y, against: n } = input.tally;
  if (y + n === 0) return "Nobody voted for or against.";
  const rule = describeMajority(input.majority);
  const counts = countsOf(input);
  const numbers = `${y} of ${baseOf(input.majority, counts)}, ${votesNeeded(input.majority, counts)} needed`;
  return `${rule.charAt(0).toUpperCase()}${rule.slice(1)}: ${numbers}.${y === n ? " A tie is not adopted." : ""}`;
}

function plural(count: number, word: string): string {
  return `${count} ${word}${count === 1 ? "" : "s"}`;
}
