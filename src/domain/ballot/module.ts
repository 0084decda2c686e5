import type { Transactions } from "../../event-log/transactions.js";
import { reachable } from "../../platform/graphql/node.js";
import { Congestion } from "../../platform/kernel/congestion.js";
import type { DomainModule } from "../domain-module.js";
import { isAdmitted, viewerRoleIn } from "../round-table/admission.policy.js";
import { BallotClosingService } from "./decisions/ballot-closing.service.js";
import { BallotOpeningService } from "./opening/ballot-opening.service.js";
import { Ballot } from "./ballot.entity.js";
import { BallotResolver, DecisionResolver, VoteResolver } from "./ballot.fields.js";
import { ballotById, ballotByMotion } from "./ballot.loaders.js";
import { maySeeProposals } from "./ballot.policy.js";
import { Motion } from "./motion.types.js";
import { readInById } from "./procedure/procedure.loaders.js";
import { AmendmentBallotsResolver, RecommendationBallotsResolver } from "./opening/text-ballots.fields.js";
import { ConferenceBallotsResolver, RoundTableBallotsResolver } from "./ballot-list.fields.js";
import { BallotScheduleMutations } from "./schedule/ballot-schedule.mutations.js";
import { BallotMutations } from "./ballot.mutations.js";
import { ClockResolver } from "./schedule/clock.fields.js";
import { Decision } from "./decisions/decision.entity.js";
import { AnnulmentService } from "./procedure/annulment.service.js";
import { ConsensusService } from "./procedure/consensus.service.js";
import { Annulment, BallotCall, ConsensusObjection, ReadIn, VoteIntention } from "./procedure/procedure.entity.js";
import {
  AnnulmentResolver,
  BallotProcedureResolver,
  ConsensusObjectionResolver,
  ConsensusReservationResolver,
  DecisionReservationsResolver,
  ReadInResolver,
  VoteIntentionResolver,
} from "./procedure/procedure.fields.js";
import { ProcedureMutations } from "./procedure/procedure.mutations.js";
import { ReadInVoteService } from "./procedure/read-in-vote.service.js";
import { RollCallVoteService } from "./procedure/roll-call-vote.service.js";
import { VoteIntentionService } from "./procedure/vote-intention.service.js";
import { DecisionRecountResolver, RecountResolver } from "./decisions/recount.fields.js";
import { DecisionAbsenceResolver, EligibleDelegationsResolver } from "./eligibility/eligible-delegation.fields.js";
import { DeadlineWatch } from "./schedule/deadline-watch.js";
import { KeyCleanupService } from "./secret/key-cleanup.service.js";
import { SealingService } from "./secret/sealing.service.js";
import { SecretVotingService } from "./secret/secret-voting.service.js";
import { BallotSeal, SealedPaper } from "./secret/secret.entity.js";
import { SecretBallotObstacleResolver, SecretBallotResolver } from "./secret/secret.resolver.js";
import { BallotEligibility, Vote, VoteRecord } from "./votes/vote.entity.js";
import { VotingService } from "./votes/voting.service.js";
import * as ballotEvents from "./ballot.events.js";
import * as procedureEvents from "./procedure/procedure.events.js";
import * as secretEvents from "./secret/secret.events.js";
import * as motionEvents from "./motion.events.js";
import {
  BallotMotionResolver,
  MotionResolver,
  RecommendationMotionsResolver,
  TextDivisionResolver,
} from "./motions/motion.fields.js";
import { MotionMutations } from "./motions/motion.mutations.js";
import { ConsensusReservation } from "./procedure/reservation.entity.js";

/**
 * A delegation has at most one vote in a ballot. No stored data links a secret vote to its delegation. Clients see the
 * ballot on a motion only if they ask for it. README.md describes the way of a vote.
 *
 * - The first objection ends a consensus, because collecting them would show who objects while others can still decide.
 *   A vote may follow, so the rules have a majority for it. Stored ballots that took votes with the majority
 *   `CONSENSUS` are counted by their original rule.
 * - A roll call starts at a delegation that is drawn by lot. Absent ones keep their turn, because waiting would delay
 *   everybody and removal would punish a short absence. Leaving does not end a turn, because it may be a lost
 *   connection.
 * - Stopping a countdown keeps final votes final. Otherwise the chair could see how the vote stands and then let it
 *   change.
 * - The outlook says only whether the result is certain, because a prediction that changes on a public screen causes an
 *   incident. Votes that may change or are hidden count as unknown, and the quorum is measured only at the close.
 * - Hashes bind a ballot to the exact text. Only people who may see the votes see the proof and its hash, because
 *   others could try votes until it matches.
 * - The language gate does not apply to amendments, which are proposed in the original language.
 * - An annulment deletes nothing, and is refused if other work depends on the decision.
 *
 * A motion is a row of `ballot`, because tables of its own would double the modes, the proof, the recount and the
 * annulment. It has one round, and `subjectHash` covers its kind and paragraphs. Amendments that would lapse with those
 * are decided first, so an annulment has only to bring back the text.
 */
export const ballotModule: DomainModule = {
  entities: [
    Ballot,
    BallotEligibility,
    BallotSeal,
    SealedPaper,
    Vote,
    VoteRecord,
    Decision,
    BallotCall,
    ConsensusObjection,
    ConsensusReservation,
    ReadIn,
    VoteIntention,
    Annulment,
  ],
  events: [ballotEvents, procedureEvents, secretEvents, motionEvents],
  nodes: {
    ballot: reachable(ballotById, isAdmitted),
    "ballot.motion_id": async (context, id) => {
      const ballot = await context.load(ballotByMotion, id);
      return ballot && (await isAdmitted(context, ballot)) ? new Motion(ballot) : null;
    },
    read_in: reachable(readInById, async (context, { ballotId }) => {
      const ballot = await context.load(ballotById, ballotId);
      return maySeeProposals(await viewerRoleIn(context, ballot!.roundTableId));
    }),
  },
  resultFields: {
    "OpenBallotSuccess.warnings": (_, __, { ballot }: { ballot: Ballot }) => ballot.warnings,
    "OpenMotionSuccess.warnings": (_, __, { motion }: { motion: Motion }) => motion.ballot.warnings,
  },
  create({ transactions, keys, keyStore, isDurable, encryption, intervals, log }) {
    const sealing = new SealingService(transactions, keyStore, log, isDurable, encryption);
    const opening = new BallotOpeningService(transactions, sealing);
    const interval = intervals["closeDueBallots"] ?? 1_000;
    const deadlines = new DeadlineWatch(transactions, sealing, interval);
    const closing = new BallotClosingService(transactions, sealing, deadlines);
    const congestion = new Congestion();
    const voting = new VotingService(transactions, congestion);
    const secretVoting = new SecretVotingService(transactions, keys, sealing, congestion);
    const keyCleanup = new KeyCleanupService(transactions, keyStore, log);
    const checkKeys = (): Promise<void> => sealing.missingKeys.check().then(() => keyCleanup.cleanUp());
    return {
      resolvers: [
        new BallotMutations(opening, voting, closing),
        new MotionMutations(opening),
        new MotionResolver(),
        new TextDivisionResolver(),
        new BallotMotionResolver(),
        new RecommendationMotionsResolver(),
        new BallotScheduleMutations(closing),
        new BallotResolver(),
        new DecisionAbsenceResolver(),
        new EligibleDelegationsResolver(),
        new VoteResolver(),
        new DecisionResolver(),
        new RecommendationBallotsResolver(),
        new RoundTableBallotsResolver(),
        new ConferenceBallotsResolver(),
        new AmendmentBallotsResolver(),
        new ClockResolver(),
        new RecountResolver(),
        new DecisionRecountResolver(),
        new SecretBallotResolver(secretVoting, keys, sealing),
        new SecretBallotObstacleResolver(sealing),
        procedureMutations(transactions),
        new BallotProcedureResolver(),
        new AnnulmentResolver(),
        new ConsensusObjectionResolver(),
        new ConsensusReservationResolver(),
        new DecisionReservationsResolver(),
        new VoteIntentionResolver(),
        new ReadInResolver(),
      ],
      jobs: [
        { name: "closeDueBallots", interval, run: () => closing.closeDue() },
        { name: "deleteBallotKeys", interval: 60_000, run: checkKeys },
      ],
      async prepare() {
        await checkKeys(); // a crash can leave keys behind
        const problem = await transactions.read((tx) => sealing.findProblem(tx));
        if (problem) log(`secret ballots are not possible on this server: ${problem}`);
        await deadlines.start();
      },
      hasPriorityWork: () => congestion.isDelaying,
    };
  },
};

function procedureMutations(transactions: Transactions): ProcedureMutations {
  return new ProcedureMutations(
    new ConsensusService(transactions),
    new RollCallVoteService(transactions),
    new ReadInVoteService(transactions),
    new VoteIntentionService(transactions),
    new AnnulmentService(transactions),
  );
}
