import { isDeepStrictEqual } from "node:util";
import type { EntityManager } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { ENTITLED_DELEGATION } from "../../conference/delegations/delegation.policy.js";
import { REASONS } from "../../error-reason.enums.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Conference } from "../../conference/conference.entity.js";
import { RuleSet } from "../../conference/rule-sets/rule-set.entity.js";
import { rulesOf } from "../../conference/rule-sets/rule-set.rules.js";
import { type Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { isVotable } from "../../recommendation/recommendation.rules.js";
import { requireNotWithGroup } from "../../recommendation/require-not-with-group.js";
import { refuseState, requireRoom } from "../../refusals.js";
import { requireFuture } from "../../round-table/future-time.js";
import { AgendaItem, AgendaItemState } from "../../round-table/agenda-items/agenda-item.entity.js";
import { type RoundTableAccess } from "../../round-table/access.js";
import { PRESENT_SEAT } from "../../round-table/quorum-status.js";
import { AgendaItemNotUnderDiscussion, QuorumNotMet } from "../../round-table/round-table.errors.js";
import type { RoundTable } from "../../round-table/round-table.entity.js";
import { Ballot } from "../ballot.entity.js";
import { BallotAlreadyOpen, ModeNotAvailable } from "../ballot.errors.js";
import { BallotMode, BallotState } from "../ballot.enums.js";
import { BallotOpenedEvent } from "../ballot.events.js";
import { OF_QUORUM_BASE } from "../ballot-counts.js";
import { hasQuorum, requiredPresence } from "../../conference/rule-sets/quorum.rules.js";
import { QUOTAS } from "../../quotas.rules.js";
import { auditOpening } from "../ballot.audit.js";
import type { OpenBallotInput } from "../ballot.inputs.js";
import { refuseQuorum, requireEntitledDelegations } from "../eligibility/entitled-delegations.js";
import { freezeEligibleDelegations } from "../eligibility/freeze-eligible-delegations.js";
import type { SealingService } from "../secret/sealing.service.js";
import { amendmentAsSubject, textAsSubject } from "./ballot-subject.js";
import { type KindOfQuestion, resolveTerms } from "../ballot-terms.js";
import type { Question } from "./question.rules.js";
import { allowsAnotherRound, firstRound, previousRound } from "../rounds.js";
import { publishBallotEvent } from "../publish-ballot-event.js";
import { MotionKind } from "../motions/motion.enums.js";
import type { motionAsSubject } from "../motions/motion-subject.js";
import { applyMotionState } from "../motions/settle-motion.js";
import { changeState } from "../../recommendation/change-state.js";

export interface OpenedBallot {
  readonly ballot: Ballot;
  /** Warnings for the chair, for example about the order of voting. They do not prevent the ballot. */
  readonly warnings: readonly string[];
}

/** A request whose ids and text are checked. */
interface ValidatedRequest extends Omit<OpenBallotInput, "question" | "questionTranslations"> {
  readonly id: string;
  /** Null for the default question. */
  readonly question: Question | null;
  readonly amendmentId: string | null;
  readonly firstCalledId: string | null;
  readonly motion: {
    readonly kind: MotionKind;
    readonly asSubject: () => ReturnType<typeof motionAsSubject>;
  } | null;
}

/**
 * Decides the rules, freezes who may vote and creates the ballot. The caller must have the exclusive lock of the round table, and have
 * locked the recommendation. `secrecy` is needed only for secret ballots.
 */
export async function createBallot(
  tx: Transaction,
  { roundTable, admission }: RoundTableAccess,
  recommendation: Recommendation,
  input: ValidatedRequest,
  secrecy: SealingService | null,
): Promise<OpenedBallot> {
  await requireRoomForBallot(tx, roundTable.id);
  const { id, amendmentId, motion, closesAt = null } = input;
  const recommendationId = recommendation.id;
  const previous = motion ? null : await previousRound(tx, recommendationId, amendmentId);
  const { ruleSet, conference, quorumKeptFrom } = await rulesFor(tx, roundTable, previous?.ballot);
  const isAnotherRound =
    previous !== null && allowsAnotherRound(ruleSet.rules.rounds, previous.ballot, previous.decision);
  await requireVotable(tx, recommendation, isAnotherRound && amendmentId === null);
  const rules = rulesOf(ruleSet.rules, roundTable.kind);
  const terms = resolveTerms(rules, input, kindOfQuestion(input), previous?.ballot);
  if (terms.mode === BallotMode.SECRET) await requireSecrecy(tx, secrecy!);
  await requireFuture(tx, "closesAt", closesAt);
  const requiredLanguages = rules.languageGate ? conference.workingLanguages : [];
  const minimum = ruleSet.rules.texts.minimumSponsors;
  const subject = motion
    ? await motion.asSubject()
    : amendmentId === null
      ? await textAsSubject(tx, recommendation, requiredLanguages, minimum)
      : await amendmentAsSubject(tx, recommendation, amendmentId, isAnotherRound);
  const entitled = await requireEntitledDelegations(tx, roundTable);
  const counts = await countMembers(tx, roundTable.id, ruleSet, quorumKeptFrom);
  const { warnings: subjectWarnings, ...subjectColumns } = subject;
  await tx.insert(Ballot, {
    id,
    roundTableId: roundTable.id,
    recommendationId,
    amendmentId,
    ruleSetId: ruleSet.id,
    state: BallotState.OPEN,
    ...subjectColumns,
    ...input.question,
    ...terms,
    ...counts,
    closesAt,
    // Rounds and annulments depend on the order of the ballots on a text. It must hold even if the clock was set back.
    openedAt: () =>
      `(SELECT greatest(clock_timestamp(), max(opened_at) + interval '1 millisecond') FROM ballot WHERE recommendation_id = '${recommendationId}')`,
    supersedesId: await annulledBefore(tx, recommendationId, amendmentId, motion && subject.subjectHash),
    round: (previous?.ballot.round ?? 0) + 1,
    previousRoundId: previous?.ballot.id ?? null,
    openedById: admission.participationId,
  });
  const ballot = await tx.findOneByOrFail(Ballot, { id });
  const eligible = await freezeEligibleDelegations(tx, ballot, entitled, input.firstCalledId);
  const sealed = ballot.mode === BallotMode.SECRET ? await secrecy!.createSeal(tx, ballot) : [];
  const warnings = [...subjectWarnings, ...sealed];
  if (warnings.length > 0) await tx.update(Ballot, { id }, { warnings });
  await tx.createTopic(id, roundTable.conferenceId, roundTable.id);
  await auditOpening(tx, id);
  const turnout = { voted: 0, eligible, present: counts.presentAtOpen };
  publishBallotEvent(tx, BallotOpenedEvent, ballot, { ballotId: ballot.id, turnout });
  await beginConsideration(tx, recommendation, input);
  return { ballot, warnings };
}

async function beginConsideration(
  tx: Transaction,
  recommendation: Recommendation,
  { motion }: ValidatedRequest,
): Promise<void> {
  const state = RecommendationState.UNDER_CONSIDERATION;
  if (motion) return applyMotionState(tx, recommendation, state);
  await changeState(tx, [recommendation.id], state);
}

async function requireSecrecy(tx: EntityManager, secrecy: SealingService): Promise<void> {
  if (secrecy.lacksCertificate)
    refuse(new ModeNotAvailable(BallotMode.SECRET, REASONS.NO_CERTIFICATE, "NO_CERTIFICATE"));
  const fault = await secrecy.findProblem(tx);
  if (fault) refuse(new ModeNotAvailable(BallotMode.SECRET, fault));
}

async function requireVotable(
  tx: EntityManager,
  recommendation: Recommendation,
  isAnotherRound: boolean,
): Promise<void> {
  await requireNotWithGroup(tx, recommendation);
  const { state } = recommendation;
  const unsettled: { id: string; isOpen: boolean }[] = await tx.query(
    `SELECT b.id, b.closed_at IS NULL AS "isOpen" FROM ballot b LEFT JOIN decision d ON d.ballot_id = b.id
       WHERE b.recommendation_id = $1
         AND (b.closed_at IS NULL OR b.state = 'CLOSED' AND (d.outcome = 'ADOPTED' OR d.outcome = 'NOT_ADOPTED' AND b.mode <> 'CONSENSUS'))
       ORDER BY b.closed_at IS NULL DESC`,
    [recommendation.id],
  );
  if (unsettled[0]?.isOpen) refuse(new BallotAlreadyOpen(), [unsettled[0]]);
  if (unsettled.length > 0) {
    refuseState(
      "DECISION_NOT_DECLARED",
      state,
      "A ballot on this text is closed and decided. Declare its decision first.",
      unsettled,
    );
  }
  // The tie of an earlier round stays on the record when a later round adopts the text.
  if (!isVotable(state) && !(isAnotherRound && state === RecommendationState.NOT_ADOPTED)) {
    refuseState(
      "RECOMMENDATION_STATE",
      recommendation,
      `The recommendation is ${state}; only a recommendation that is PROPOSED or UNDER_CONSIDERATION can be put to the vote.`,
    );
  }
  const item = await tx.findOneByOrFail(AgendaItem, { id: recommendation.agendaItemId });
  if (item.state !== AgendaItemState.UNDER_DISCUSSION) refuse(new AgendaItemNotUnderDiscussion(item.state), [item]);
}

/**
 * Counts members and presence. Throws `QuorumNotMet` if the rules require a quorum for opening a ballot. `keptFrom`: the
 * previous round, if its quorum is no longer that of the conference.
 */
async function countMembers(
  tx: EntityManager,
  roundTableId: string,
  ruleSet: RuleSet,
  keptFrom: Ballot | null,
): Promise<{ members: number; quorumBase: number; presentAtOpen: number }> {
  const [row]: { members: number; base: number; present: number }[] = await tx.query(
    `SELECT count(*)::int AS members, count(*) FILTER (WHERE ${OF_QUORUM_BASE})::int AS base,
              count(*) FILTER (WHERE ${ENTITLED_DELEGATION} AND ${PRESENT_SEAT})::int AS present
       FROM seat s JOIN delegation d ON d.id = s.delegation_id JOIN rule_set r ON r.id = $2
       WHERE s.round_table_id = $1 AND s.ended_at IS NULL AND d.kind = 'MEMBER'`,
    [roundTableId, ruleSet.id],
  );
  const { members, base, present } = row!;
  const { quorum } = ruleSet.rules;
  if (quorum.at.includes("OPEN_BALLOT") && !hasQuorum(quorum, base, present)) {
    const error = new QuorumNotMet(present, requiredPresence(quorum, base), base, keptFrom !== null);
    await refuseQuorum(tx, roundTableId, error, keptFrom ? [await firstRound(tx, keptFrom)] : []);
  }
  return { members, quorumBase: base, presentAtOpen: present };
}

async function requireRoomForBallot(tx: EntityManager, roundTableId: string): Promise<void> {
  const count = await tx.countBy(Ballot, { roundTableId });
  requireRoom("QUOTA_REACHED", count, QUOTAS.ballots, "A round table can have {quota} ballots.");
}

/** A separate vote decides on a part of the text, so it needs the majority of the whole. */
function kindOfQuestion({ amendmentId, motion }: ValidatedRequest): KindOfQuestion {
  if (motion?.kind === MotionKind.NO_ACTION) return "PROCEDURE";
  return amendmentId === null ? "RECOMMENDATION" : "AMENDMENT";
}

/**
 * Returns the id of the latest annulled ballot on the same question that no other ballot replaces yet. `motionHash` is
 * the hash of the subject of a motion, and otherwise null.
 */
async function annulledBefore(
  tx: EntityManager,
  recommendationId: string,
  amendmentId: string | null,
  motionHash: string | null,
): Promise<string | null> {
  const [row]: { id: string }[] = await tx.query(
    `SELECT id FROM ballot b WHERE recommendation_id = $1 AND amendment_id IS NOT DISTINCT FROM $2 AND state = 'ANNULLED'
       AND CASE WHEN motion_id IS NOT NULL THEN subject_hash END IS NOT DISTINCT FROM $3
       AND NOT EXISTS (SELECT FROM ballot n WHERE n.supersedes_id = b.id) ORDER BY opened_at DESC LIMIT 1`,
    [recommendationId, amendmentId, motionHash],
  );
  return row?.id ?? null;
}

/** A further round keeps the rules of the one before, also if those of the conference have changed. */
async function rulesFor(
  tx: EntityManager,
  roundTable: RoundTable,
  previous: Ballot | undefined,
): Promise<{ ruleSet: RuleSet; conference: Conference; quorumKeptFrom: Ballot | null }> {
  const conference = await tx.findOneByOrFail(Conference, { id: roundTable.conferenceId });
  const present = await tx.findOneByOrFail(RuleSet, { id: conference.ruleSetId });
  if (!previous) return { conference, ruleSet: present, quorumKeptFrom: null };
  const ruleSet = await tx.findOneByOrFail(RuleSet, { id: previous.ruleSetId });
  const isSameQuorum = isDeepStrictEqual(ruleSet.rules.quorum, present.rules.quorum);
  return { conference, ruleSet, quorumKeptFrom: isSameQuorum ? null : previous };
}
