import type { EntityManager } from "typeorm";
import { canonicalJson, type Json } from "../../platform/kernel/json.js";
import type { RuleSet } from "../conference/rule-sets/rule-set.entity.js";
import { majorityNamed } from "../conference/rule-sets/rule-set.rules.js";
import type { Ballot } from "./ballot.entity.js";
import { BallotMode } from "./ballot.enums.js";
import { nameOf } from "./ballot-terms.js";
import { DecisionProofObject } from "./proof.types.js";
import type { Decision } from "./decisions/decision.entity.js";
import type { Tally } from "./majority.rules.js";
import { describeQuorumRule, formulaOf } from "./proof-formulas.rules.js";
import { hashOf, type RollLine } from "./proof.rules.js";

/** Returns all values that a decision is based on. They are hashed, so names, values and types must never change. */
export function proofOf(
  ballot: Ballot,
  decision: Omit<Decision, "decidedAt" | "proofHash">,
  ruleSet: Pick<RuleSet, "code" | "version">,
): { [key: string]: Json } {
  return {
    ballot: ballot.id,
    question: ballot.question,
    versionHash: ballot.versionHash,
    mode: ballot.mode,
    majority: decision.majority,
    ruleSet: { code: ruleSet.code, version: ruleSet.version },
    for: decision.votesFor,
    against: decision.votesAgainst,
    abstain: decision.abstentions,
    objections: decision.objections,
    members: decision.members,
    eligible: decision.eligible,
    quorumBase: decision.quorumBase ?? decision.members,
    presentAtOpen: decision.presentAtOpen,
    presentAtClose: decision.presentAtClose,
    quorum: decision.quorum,
    threshold: decision.threshold,
    margin: decision.margin,
    outcome: decision.outcome,
    closedAt: ballot.closedAt!.toISOString(),
    rollHash: decision.rollHash,
    ...(decision.papers === null ? {} : { papers: decision.papers }),
    // These members were added later. Older documents must not have them.
    ...(decision.countingVersion === 1 ? {} : { countingVersion: decision.countingVersion, round: ballot.round }),
    ...(ballot.majorityName === null ? {} : { majorityName: ballot.majorityName }),
    ...(ballot.motionKind === null ? {} : { motion: ballot.motionKind, subjectHash: ballot.subjectHash }),
  };
}

interface Row {
  ballot_id: string;
  delegation: string;
  present_at_open: boolean;
  present_at_close: boolean | null;
  admitted_late: boolean;
  choice: string | null;
  objected: boolean;
  voted: boolean | null;
}

/** Returns the list of eligible delegations of each ballot with their votes, as it is hashed for the proof. */
export async function rollsOf(tx: EntityManager, ballotIds: readonly string[]): Promise<RollLine[][]> {
  const rows: Row[] = await tx.query(
    `SELECT e.ballot_id, e.delegation_id AS delegation, e.present_at_open, e.present_at_close,
            e.admitted_at IS NOT NULL AS admitted_late, v.choice, o.ballot_id IS NOT NULL AS objected,
            CASE b.mode WHEN 'SECRET' THEN e.has_voted END AS voted
     FROM ballot_eligibility e JOIN ballot b ON b.id = e.ballot_id
     LEFT JOIN vote v USING (ballot_id, delegation_id)
     LEFT JOIN consensus_objection o USING (ballot_id, delegation_id)
     WHERE e.ballot_id = ANY($1) ORDER BY e.delegation_id`,
    [ballotIds],
  );
  return ballotIds.map((id) => rows.filter((row) => row.ballot_id === id).map(toLine));
}

export async function rollOf(tx: EntityManager, ballotId: string): Promise<RollLine[]> {
  return (await rollsOf(tx, [ballotId]))[0]!;
}

function toLine(row: Row): RollLine {
  const { delegation, choice, objected } = row;
  const [presentAtOpen, presentAtClose] = [row.present_at_open, row.present_at_close];
  const line = { delegation, presentAtOpen, presentAtClose, admittedLate: row.admitted_late, choice, objected };
  return row.voted === null ? line : { ...line, voted: row.voted };
}

const countsAsPresent = ({ presentAtClose, choice, objected, voted }: RollLine): boolean =>
  presentAtClose === true || choice !== null || objected || voted === true;

const NONE: Tally = { for: 0, against: 0, abstain: 0 };

/** Returns the counts of a decision; null if they are withheld. */
export function tallyOf({ votesFor, votesAgainst, abstentions }: Decision): Tally | null {
  if (votesFor === null || votesAgainst === null || abstentions === null) return null;
  return { for: votesFor, against: votesAgainst, abstain: abstentions };
}

/** Returns the proof for the API, made from the current rows and compared with the hash of the close. */
export function proofObject(
  ballot: Ballot,
  decision: Decision,
  ruleSet: RuleSet,
  roll: readonly RollLine[],
): DecisionProofObject {
  const { members, eligible, objections, papers } = decision;
  const tally = tallyOf(decision);
  const isConsensus = ballot.mode === BallotMode.CONSENSUS;
  const voted = papers ?? (tally ? tally.for + tally.against + tally.abstain : 0);
  const document = proofOf(ballot, { ...decision, rollHash: hashOf(roll) }, ruleSet);
  return Object.assign(new DecisionProofObject(), {
    ...formulaOf(
      majorityNamed(ruleSet.rules, nameOf(ballot)),
      { tally: tally ?? NONE, members, present: roll.filter(countsAsPresent).length },
      isConsensus ? objections : null,
    ),
    ...(tally ? {} : { evaluated: null }),
    quorumRule: describeQuorumRule(ruleSet.rules.quorum, decision.quorumBase ?? members, decision.quorum),
    document: canonicalJson(document),
    hash: decision.proofHash,
    isIntact: decision.proofHash === null || hashOf(document) === decision.proofHash,
    silentCount: eligible - voted - objections,
  });
}
