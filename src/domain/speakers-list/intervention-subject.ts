import { type EntityManager, In } from "typeorm";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Ballot } from "../ballot/ballot.entity.js";
import { BallotState } from "../ballot/ballot.enums.js";
import { BallotEligibility } from "../ballot/votes/vote.entity.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { isVotable } from "../recommendation/recommendation.rules.js";
import { sponsorsOf } from "../recommendation/sponsorship.service.js";
import { refuseInput, refuseState, refuseViewer } from "../refusals.js";
import type { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { Intervention } from "./intervention.entity.js";
import { settingsOf } from "./speakers-queue.js";
import { openBallotsIn, speakingRules } from "./floor.js";
import { replyProblem } from "./speakers-list.rules.js";
import { InterventionKind, InterventionState } from "./speakers-list.enums.js";

/** The kind of an intervention, what it refers to, and its time limit. */
export interface InterventionSubject {
  readonly kind: InterventionKind;
  readonly recommendationId: string | null;
  readonly ballotId: string | null;
  readonly interruptedId: string | null;
  readonly secondsAllotted: number | null;
}

interface FloorRequestDetails {
  readonly roundTable: RoundTable;
  readonly delegationId: string;
  readonly item: AgendaItem;
  readonly kind: InterventionKind;
  readonly recommendationId: string | null;
  readonly ballotId: string | null;
}

const PLAIN = { recommendationId: null, ballotId: null, interruptedId: null };
const { QUEUED, WITHDRAWN, SKIPPED } = InterventionState;

/** Checks whether the requested kind of intervention is allowed now and returns its subject. Throws if it is not. */
export async function subjectOf(tx: EntityManager, request: FloorRequestDetails): Promise<InterventionSubject> {
  const { kind } = request;
  requireMatchingIds(request);
  const openBallotIds = await openBallotsIn(tx, request.item.roundTableId);
  if (kind === InterventionKind.POINT_OF_ORDER) return pointOfOrder(request, openBallotIds);
  if (kind === InterventionKind.RIGHT_OF_REPLY) return reply(tx, request);
  const { seconds: secondsAllotted } = (await settingsOf(tx, [request.item.id])).get(request.item.id)!;
  if (kind === InterventionKind.EXPLANATION_OF_VOTE_BEFORE)
    return { ...(await explanationBeforeVote(tx, request)), secondsAllotted };
  if (kind === InterventionKind.EXPLANATION_OF_VOTE_AFTER)
    return { ...(await explanationAfterVote(tx, request)), secondsAllotted };
  return { ...PLAIN, kind, secondsAllotted };
}

/** Throws `InvalidInput` if a recommendation or ballot is missing or does not belong to this kind of intervention. */
function requireMatchingIds({ kind, recommendationId, ballotId }: FloorRequestDetails): void {
  const wantsText = kind === InterventionKind.EXPLANATION_OF_VOTE_BEFORE;
  const wantsBallot = kind === InterventionKind.EXPLANATION_OF_VOTE_AFTER;
  const mayHaveBallot = wantsBallot || kind === InterventionKind.POINT_OF_ORDER;
  if (wantsText !== (recommendationId !== null))
    refuseInput(
      wantsText ? "VALUE_MISSING" : "VALUES_CONFLICT",
      "recommendationId",
      "recommendationId is required for EXPLANATION_OF_VOTE_BEFORE, and not allowed otherwise.",
    );
  if ((wantsBallot && ballotId === null) || (!mayHaveBallot && ballotId !== null))
    refuseInput(
      wantsBallot ? "VALUE_MISSING" : "VALUES_CONFLICT",
      "ballotId",
      "ballotId is required for EXPLANATION_OF_VOTE_AFTER, and otherwise allowed only for POINT_OF_ORDER.",
    );
}

/** While a ballot is open, only points of order about this ballot are allowed. */
function pointOfOrder({ kind, ballotId }: FloorRequestDetails, openBallotIds: readonly string[]): InterventionSubject {
  if (ballotId !== null && !openBallotIds.includes(ballotId))
    refuseState(
      "BALLOT_STATE",
      "CLOSED",
      "No ballot with this id is open here. Raise the point of order without ballotId.",
    );
  if (ballotId === null && openBallotIds.length > 0)
    refuseState(
      "POINTS_OF_ORDER_ONLY",
      "OPEN",
      "A ballot is open. Only points of order about the vote are allowed. Send its ballotId.",
      openBallotIds.map((id) => ({ id })),
    );
  return { ...PLAIN, kind, ballotId, secondsAllotted: null };
}

async function reply(
  tx: EntityManager,
  { roundTable, delegationId, item, kind }: FloorRequestDetails,
): Promise<InterventionSubject> {
  const { repliesPerItem, replySeconds } = await speakingRules(tx, roundTable);
  const [row]: { last: string | null; made: number }[] = await tx.query(
    `SELECT (SELECT delegation_id FROM intervention WHERE agenda_item_id = $1 AND started_at IS NOT NULL AND kind <> 'POINT_OF_ORDER'
             ORDER BY started_at DESC LIMIT 1) AS last,
            (SELECT count(DISTINCT coalesce(restored_number, number))::int FROM intervention
             WHERE agenda_item_id = $1 AND delegation_id = $2
             AND kind = 'RIGHT_OF_REPLY' AND state NOT IN ('WITHDRAWN', 'SKIPPED')) AS made`,
    [item.id, delegationId],
  );
  const problem = replyProblem(row!.last, delegationId, row!.made, repliesPerItem);
  if (problem) refuseState("REPLY_NOT_POSSIBLE", QUEUED, problem);
  return { ...PLAIN, kind, secondsAllotted: replySeconds };
}

type ExplanationSubject = Omit<InterventionSubject, "secondsAllotted">;

async function explanationBeforeVote(
  tx: EntityManager,
  { delegationId, item, kind, recommendationId }: FloorRequestDetails,
): Promise<ExplanationSubject> {
  const text = await tx.findOneBy(Recommendation, { id: recommendationId!, agendaItemId: item.id });
  if (!text) return refuse(new NotFound());
  await requireNoSponsor(tx, delegationId, text);
  if (!isVotable(text.state))
    refuseState("RECOMMENDATION_STATE", text, `The text is ${text.state}, so there will be no vote on it.`);
  const states = In([BallotState.OPEN, BallotState.LOCKING]);
  const open = await tx.findOneBy(Ballot, { recommendationId: text.id, state: states });
  if (open)
    refuseState("TEXT_PUT_TO_VOTE", "OPEN", "The ballot on this text is open. Explain your vote after it has closed.", [
      open,
    ]);
  await requireOnce(tx, delegationId, { kind, recommendationId: text.id });
  return { ...PLAIN, kind, recommendationId: text.id };
}

async function explanationAfterVote(
  tx: EntityManager,
  { delegationId, item, kind, ballotId }: FloorRequestDetails,
): Promise<ExplanationSubject> {
  const ballot = await tx.findOneBy(Ballot, { id: ballotId!, roundTableId: item.roundTableId });
  const where = { id: ballot?.recommendationId ?? ballotId!, agendaItemId: item.id };
  const text = await tx.findOneBy(Recommendation, where);
  if (!ballot || !text) return refuse(new NotFound());
  await requireNoSponsor(tx, delegationId, text);
  if (ballot.state !== BallotState.CLOSED && ballot.state !== BallotState.DECLARED)
    refuseState("BALLOT_STATE", ballot, `The ballot is ${ballot.state}. Votes can be explained after it has closed.`);
  if (!(await tx.existsBy(BallotEligibility, { ballotId: ballot.id, delegationId })))
    refuseViewer("NOT_ON_BALLOT_LIST", "Your delegation could not vote in this ballot, so it has no vote to explain.", [
      ballot,
    ]);
  await requireOnce(tx, delegationId, { kind, ballotId: ballot.id });
  return { ...PLAIN, kind, recommendationId: text.id, ballotId: ballot.id };
}

/** Throws `NotEntitled` for sponsors of the text, because they explained their position when they proposed it. */
async function requireNoSponsor(tx: EntityManager, delegationId: string, text: Recommendation): Promise<void> {
  const sponsors = await sponsorsOf(tx, text.id);
  if (text.proposedById === delegationId || sponsors.some((one) => one.delegationId === delegationId))
    refuseViewer("SPONSORS_EXCLUDED");
}

async function requireOnce(
  tx: EntityManager,
  delegationId: string,
  about: { kind: InterventionKind; ballotId?: string; recommendationId?: string },
): Promise<void> {
  const made = await tx.findBy(Intervention, { delegationId, ...about });
  const existing = made.find(({ state }) => state !== WITHDRAWN && state !== SKIPPED);
  if (existing)
    refuseState(
      "FLOOR_ALREADY_REQUESTED",
      existing,
      "Your delegation has already requested the floor to explain this vote.",
    );
}
