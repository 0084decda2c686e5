import { type EntityManager, In } from "typeorm";
import type { Transaction } from "../../../event-log/transactions.js";
import { BilateralRequest } from "../../../extensions/bilaterals/bilateral-request.entity.js";
import { withdrawOpenPriorities } from "../../breakout/rankings/ranking.service.js";
import { PositionTakenEvent } from "../../recommendation/amendments/positions/position.events.js";
import { Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { isVotable } from "../../recommendation/recommendation.rules.js";
import { leaveSponsors, sponsorsOf } from "../../recommendation/sponsorship.service.js";
import { type RoundTable, RoundTableState } from "../../round-table/round-table.entity.js";
import { Seat } from "../../round-table/seats/seat.entity.js";
import { clearFloorOfDelegations } from "../../speakers-list/clear-floor.js";
import { withdrawOpenAnswers } from "../../straw-polls/straw-poll.service.js";
import { lapseProposals } from "../../recommendation/proposals/end-proposals.js";
import { ProposalLapseCause } from "../../recommendation/proposals/proposal.enums.js";

/**
 * Ends what delegations have left unfinished at a round table where their seats have ended. Call it after the event that
 * ends the subscriptions of their people.
 */
export async function endWithSeats(
  tx: Transaction,
  { id: roundTableId, state }: Pick<RoundTable, "id" | "state">,
  delegationIds: readonly string[],
  inTurn = false,
): Promise<void> {
  if (delegationIds.length === 0 || state === RoundTableState.CLOSED || state === RoundTableState.CANCELLED) return;
  await endTakingPart(tx, roundTableId, delegationIds);
  await endSponsorships(tx, roundTableId, delegationIds, inTurn);
  await lapseProposals(tx, { roundTableId, proposedById: In(delegationIds) }, ProposalLapseCause.SEAT_ENDED);
}

/** Ends requests for the floor, answers to the open straw poll and to open rankings, and positions on open amendments. */
export async function endTakingPart(
  tx: Transaction,
  roundTableId: string,
  delegationIds: readonly string[],
): Promise<void> {
  await clearFloorOfDelegations(tx, roundTableId, delegationIds);
  await withdrawOpenAnswers(tx, roundTableId, delegationIds);
  await withdrawOpenPriorities(tx, roundTableId, delegationIds);
  await endPositions(tx, roundTableId, delegationIds);
}

/** Like `endWithSeats`, for the seats that ended while a round table was closed, when it is reopened. */
export async function endWithFormerSeats(tx: Transaction, id: string): Promise<void> {
  const rows: { id: string }[] = await tx.query(
    "SELECT delegation_id AS id FROM seat WHERE round_table_id = $1 GROUP BY 1 HAVING bool_and(ended_at IS NOT NULL) ORDER BY 1",
    [id],
  );
  const delegationIds = rows.map((row) => row.id);
  await endWithSeats(tx, { id, state: RoundTableState.SUSPENDED }, delegationIds);
}

/**
 * Deletes the bilateral requests of delegations that leave, with their meetings and notices. Call it before trying to remove
 * a delegation: if a request prevented that, the secretariat would learn that somebody has asked for a meeting.
 */
export async function endWithDelegations(tx: EntityManager, ids: readonly string[]): Promise<void> {
  await tx.delete(BilateralRequest, { firstDelegationId: In(ids) });
  await tx.delete(BilateralRequest, { secondDelegationId: In(ids) });
}

async function endPositions(tx: Transaction, roundTableId: string, delegationIds: readonly string[]): Promise<void> {
  const ended: { delegationId: string; recommendationId: string; amendmentIds: string[] }[] = await tx.query(
    `WITH deleted AS (
       DELETE FROM amendment_position p USING amendment a
       WHERE a.id = p.amendment_id AND a.round_table_id = $1 AND a.settled_at IS NULL AND p.delegation_id = ANY($2)
       RETURNING a.id, a.recommendation_id, p.delegation_id)
     SELECT delegation_id AS "delegationId", recommendation_id AS "recommendationId", array_agg(DISTINCT id) AS "amendmentIds"
     FROM deleted GROUP BY 1, 2 ORDER BY 1, 2`,
    [roundTableId, delegationIds],
  );
  if (ended.length === 0) return;
  const staying = await thoseThatStay(tx, roundTableId, [...new Set(ended.map(({ delegationId }) => delegationId))]);
  for (const positions of ended)
    if (staying.has(positions.delegationId))
      tx.publish(PositionTakenEvent, roundTableId, { ...positions, stance: null, isNotedByStaff: false });
}

/**
 * An event must not name a delegation that is removed. That can happen to one without people whose positions staff have
 * noted, once the events of those positions are pruned.
 */
async function thoseThatStay(tx: EntityManager, roundTableId: string, ids: readonly string[]): Promise<Set<string>> {
  const rows: { id: string }[] = await tx.query(
    `SELECT d.id FROM unnest($2::uuid[]) AS d(id) WHERE EXISTS (SELECT FROM delegate WHERE delegation_id = d.id)
       OR EXISTS (SELECT FROM amendment WHERE round_table_id = $1 AND proposed_by_id = d.id)
       OR EXISTS (SELECT FROM live_event WHERE topic_id = $1 AND body ->> 'delegationId' = d.id::text)`,
    [roundTableId, ids],
  );
  return new Set(rows.map(({ id }) => id));
}

/**
 * Another sponsor with a seat takes over an undecided text. Without one, the text stays as it is, and can be decided. If all
 * its sponsors leave `inTurn`, it therefore stays with the last.
 */
async function endSponsorships(
  tx: Transaction,
  roundTableId: string,
  delegationIds: readonly string[],
  inTurn: boolean,
): Promise<void> {
  const sponsored: { id: string }[] = await tx.query(
    `SELECT DISTINCT r.id FROM sponsorship s JOIN recommendation r ON r.id = s.recommendation_id
     WHERE r.round_table_id = $1 AND s.delegation_id = ANY($2) AND s.withdrawn_at IS NULL`,
    [roundTableId, delegationIds],
  );
  if (sponsored.length === 0) return;
  const seated = new Set((await tx.findBy(Seat, { roundTableId })).map((seat) => seat.delegationId));
  const where = { id: In(sponsored.map(({ id }) => id)) };
  for (const text of await tx.find(Recommendation, { where, order: { number: "ASC" } })) {
    if (text.state !== RecommendationState.DRAFT && !isVotable(text.state)) continue;
    const sponsors = await sponsorsOf(tx, text.id);
    const others = sponsors.filter((one) => seated.has(one.delegationId));
    const byDelegation = new Map(sponsors.map((sponsor) => [sponsor.delegationId, sponsor]));
    const leaving = delegationIds.flatMap((id) => byDelegation.get(id) ?? []);
    if (inTurn && others.length === 0) others.push(leaving.pop()!);
    if (leaving.length > 0 && others.length > 0) await leaveSponsors(tx, text, leaving, others);
  }
}
