import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { majorityNamed, type MajorityRule, type Rules } from "../../conference/rule-sets/rule-set.rules.js";
import { PRESENT_SEAT } from "../../round-table/quorum-status.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotClosedEvent } from "../ballot.events.js";
import { isLive } from "../ballot.policy.js";
import { BallotMode } from "../ballot.enums.js";
import { nameOf } from "../ballot-terms.js";
import { countBallot, OF_QUORUM_BASE, TOOK_PART } from "../ballot-counts.js";
import { decide, type DecisionInput, type Verdict, withoutCounts } from "./decision.rules.js";
import { Decision } from "./decision.entity.js";
import { proofOf, rollOf } from "../proof.js";
import { hashOf } from "../proof.rules.js";
import { DECISION_ROWS, auditEnd } from "../ballot.audit.js";
import type { SealingService, SecretCount } from "../secret/sealing.service.js";
import { settleSubject } from "../opening/ballot-subject.js";
import { publishBallotEvent } from "../publish-ballot-event.js";

/**
 * Closes a locked ballot, counts it, and writes the decision with its proof.
 * `participationId` is null if the ballot closes automatically. `secrecy` is needed only for secret ballots.
 */
export async function closeBallot(
  tx: Transaction,
  ballot: Ballot,
  participationId: string | null,
  secrecy: SealingService | null,
): Promise<void> {
  const attendance = await recordPresenceAtClose(tx, ballot);
  const { turnout, objections, ...counts } = await countBallot(tx, ballot.id);
  const secret = ballot.mode === BallotMode.SECRET ? await secrecy!.countPapers(tx, ballot) : null;
  const tally = secret?.tally ?? counts.tally;
  const ruleSet = await tx.findOneByOrFail(RuleSet, { id: ballot.ruleSetId });
  const input: DecisionInput = {
    majority: majorityNamed(ruleSet.rules, nameOf(ballot)),
    quorum: ruleSet.rules.quorum,
    tally,
    objections: ballot.mode === BallotMode.CONSENSUS ? objections : null,
    members: ballot.members,
    eligible: turnout.eligible,
    presentAtOpen: ballot.presentAtOpen,
    ...attendance,
  };
  const verdict = decide(input);
  // This may run later than the scheduled close. Votes after the schedule were rejected, so it is the time of the
  // close.
  const [{ closed_at: closedAt }] = await tx
    .query(
      "UPDATE ballot SET state = 'CLOSED', closed_at = least(coalesce(closes_at, 'infinity'), clock_timestamp()), closed_by_id = $2 WHERE id = $1 RETURNING closed_at",
      [ballot.id, participationId],
    )
    .then((result: [[{ closed_at: Date }], number]) => result[0]);
  await writeDecision(tx, { ...ballot, closedAt }, ruleSet, input, verdict, secret);
  await tx.audit(DECISION_ROWS, { ballot_id: ballot.id });
  auditEnd(tx, ballot.id);
  if (secret) await secrecy!.emptyBox(tx, ballot);
  const payload = {
    outcome: verdict.outcome,
    turnout: { ...turnout, voted: secret?.papers ?? turnout.voted, present: attendance.presentAtClose },
    tally: secret?.isDisclosed === false ? null : tally,
    ...(secret ? { papersHash: secret.papersHash } : {}),
  };
  publishBallotEvent(tx, BallotClosedEvent, ballot, { ballotId: ballot.id, ...payload });
  // The new state of the text reveals the decision, so it changes only when the decision is declared, unless the ballot
  // is live.
  if (isLive(ballot)) await settleSubject(tx, ballot, verdict.outcome);
}

async function writeDecision(
  tx: EntityManager,
  ballot: Ballot,
  ruleSet: RuleSet,
  input: DecisionInput,
  verdict: Verdict,
  secret: SecretCount | null,
): Promise<void> {
  const isWithheld = secret?.isDisclosed === false;
  const { outcome, quorum, explanation } = isWithheld ? withoutCounts(input, verdict) : verdict;
  const { votesFor, votesAgainst, abstentions, threshold, margin } = isWithheld ? WITHHELD : countsOf(input, verdict);
  const { members, quorumBase, eligible, presentAtOpen, presentAtClose } = input;
  const decision = {
    ballotId: ballot.id,
    outcome,
    majority: ballot.majority,
    votesFor,
    votesAgainst,
    abstentions,
    members,
    quorumBase,
    eligible,
    papers: secret?.papers ?? null,
    objections: input.objections ?? 0,
    presentAtOpen,
    presentAtClose,
    quorum,
    threshold,
    margin,
    explanation,
    citation: citationOf(ruleSet, input.majority),
    countingVersion: COUNTING_VERSION,
  };
  const rollHash = hashOf(await rollOf(tx, ballot.id));
  const proofHash = hashOf(proofOf(ballot, { ...decision, rollHash }, ruleSet));
  await tx.insert(Decision, { ...decision, rollHash, proofHash });
}

/** The version of the rules for presence and threshold; see `Decision.countingVersion`. */
const COUNTING_VERSION = 3;

/** Withheld counts are not stored, so that nobody can read them from the database. */
const WITHHELD = { votesFor: null, votesAgainst: null, abstentions: null, threshold: null, margin: null };

function countsOf(
  { tally }: DecisionInput,
  { threshold, margin }: Verdict,
): { readonly [K in keyof typeof WITHHELD]: number } {
  return { votesFor: tally.for, votesAgainst: tally.against, abstentions: tally.abstain, threshold, margin };
}

/** Returns the title of the rule set and its sources for quorum and majority. Stored with the decision. */
function citationOf({ title, version, citation, rules }: RuleSet, majority: MajorityRule): string {
  const { quorum }: Rules["citations"] = rules.citations;
  const source = majority.citation ?? rules.citations["majority"];
  const single = [quorum && `Quorum: ${quorum}`, source && `Majority: ${source}`].filter(Boolean).join(" ");
  return `${title}, version ${version}: ${citation}${single ? ` ${single}` : ""}`;
}

/**
 * Records which delegations are checked in. Returns the quorum base and how many delegations count as present: those
 * on the list of the ballot that are checked in, and those that took part in the ballot and left before the close.
 */
async function recordPresenceAtClose(
  tx: EntityManager,
  ballot: Ballot,
): Promise<Pick<DecisionInput, "quorumBase" | "presentAtClose" | "eligiblePresent">> {
  await tx.query(
    `UPDATE ballot_eligibility e SET present_at_close = ${PRESENT_SEAT} FROM seat s
     WHERE e.ballot_id = $1 AND s.round_table_id = $2 AND s.delegation_id = e.delegation_id AND s.ended_at IS NULL`,
    [ballot.id, ballot.roundTableId],
  );
  // The base is counted again, because decisions on credentials may have changed it since the opening.
  const [row]: { base: number; present: number; eligible: number }[] = await tx.query(
    `SELECT count(*) FILTER (WHERE ${OF_QUORUM_BASE})::int AS base,
            count(*) FILTER (WHERE ${OF_QUORUM_BASE} AND e.ballot_id IS NOT NULL AND p.present)::int AS present,
            count(*) FILTER (WHERE e.ballot_id IS NOT NULL AND p.present)::int AS eligible
     FROM seat s JOIN delegation d ON d.id = s.delegation_id JOIN rule_set r ON r.id = $2
     LEFT JOIN ballot_eligibility e ON e.ballot_id = $3 AND e.delegation_id = d.id
     CROSS JOIN LATERAL (SELECT e.present_at_close OR ${TOOK_PART} AS present) p
     WHERE s.round_table_id = $1 AND s.ended_at IS NULL`,
    [ballot.roundTableId, ballot.ruleSetId, ballot.id],
  );
  return { quorumBase: row!.base, presentAtClose: row!.present, eligiblePresent: row!.eligible };
}
