import { type EntityManager, In } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { BilateralRequest } from "../bilaterals/bilateral-request.entity.js";
import { PositionTakenEvent } from "../recommendation/amendments/positions/position.events.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { isVotable } from "../recommendation/recommendation.rules.js";
import { leaveSponsors, sponsorsOf } from "../recommendation/sponsorship.service.js";
import { type RoundTable, RoundTableState } from "../round-table/round-table.entity.js";
import { Seat } from "../round-table/seat.entity.js";
import { clearFloorOfDelegation } from "../speakers-list/clear-floor.js";
import { withdrawOpenAnswer } from "../straw-polls/straw-poll.service.js";
import { lapseProposals } from "../recommendation/end-proposals.js";
import { ProposalLapseCause } from "../recommendation/proposals/proposal.enums.js";

/**
 * Ends what delegations have left unfinished at a round table where their seats have ended. Call it after the event that
 * ends the subscriptions of their people. Answers in a ranking stay, because who has answered counts as expected there.
 */
export async function endWithSeats(
  tx: Transaction,
  { id: roundTableId, state }: Pick<RoundTable, "id" | "state">,
  delegationIds: readonly string[],
): Promise<void> {
  if (state === RoundTableState.CLOSED || state === RoundTableState.CANCELLED) return;
  for (const delegationId of delegationIds) {
    await clearFloorOfDelegation(tx, roundTableId, delegationId);
    await withdrawOpenAnswer(tx, roundTableId, delegationId);
    await endPositions(tx, roundTableId, delegationId);
    await endSponsorships(tx, roundTableId, delegationId);
    await lapseProposals(tx, { roundTableId, proposedById: delegationId }, ProposalLapseCause.SEAT_ENDED);
  }
}

/** The same for the seats that ended while a round table was closed, when it is reopened. */
export async function endWithFormerSeats(tx: Transaction, id: string): Promise<void> {
  const rows: { id: string }[] = await tx.query(
    "SELECT delegation_id AS id FROM seat WHERE round_table_id = $1 GROUP BY 1 HAVING bool_and(ended_at IS NOT NULL) ORDER BY 1",
    [id],
  );
  const delegationIds = rows.map((row) => row.id);
  await endWithSeats(tx, { id, state: RoundTableState.SUSPENDED }, delegationIds);
}

/**
 * Deletes the bilateral requests of a delegation that leaves, with their meetings and notices. Call it before trying to remove
 * the delegation: if a request prevented that, the secretariat would learn that somebody has asked for a meeting.
 */
export async function endWithDelegation(tx: EntityManager, id: string): Promise<void> {
  await tx.delete(BilateralRequest, { firstDelegationId: id });
  await tx.delete(BilateralRequest, { secondDelegationId: id });
}

async function endPositions(tx: Transaction, roundTableId: string, delegationId: string): Promise<void> {
  const texts: { recommendationId: string; amendmentIds: string[] }[] = await tx.query(
    `WITH deleted AS (
       DELETE FROM amendment_position p USING amendment a
       WHERE a.id = p.amendment_id AND a.round_table_id = $1 AND a.settled_at IS NULL AND p.delegation_id = $2
       RETURNING a.id, a.recommendation_id)
     SELECT recommendation_id AS "recommendationId", array_agg(DISTINCT id) AS "amendmentIds" FROM deleted GROUP BY 1 ORDER BY 1`,
    [roundTableId, delegationId],
  );
  if (texts.length === 0 || !(await willStay(tx, roundTableId, delegationId))) return;
  for (const text of texts)
    tx.publish(PositionTakenEvent, roundTableId, { ...text, delegationId, stance: null, isNotedByStaff: false });
}

/**
 * An event must not name a delegation that is removed. That can happen to one without people whose positions staff have
 * noted, once the events of those positions are pruned.
 */
async function willStay(tx: EntityManager, roundTableId: string, delegationId: string): Promise<boolean> {
  const rows: unknown[] = await tx.query(
    `SELECT FROM delegate WHERE delegation_id = $2::uuid
     UNION ALL SELECT FROM amendment WHERE round_table_id = $1 AND proposed_by_id = $2::uuid
     UNION ALL SELECT FROM live_event WHERE topic_id = $1 AND body ->> 'delegationId' = $2::text LIMIT 1`,
    [roundTableId, delegationId],
  );
  return rows.length > 0;
}

/** Another sponsor with a seat takes over an undecided text. Without one, the text stays as it is, and can be decided. */
async function endSponsorships(tx: Transaction, roundTableId: string, delegationId: string): Promise<void> {
  const sponsored: { id: string }[] = await tx.query(
    `SELECT r.id FROM sponsorship s JOIN recommendation r ON r.id = s.recommendation_id
     WHERE r.round_table_id = $1 AND s.delegation_id = $2 AND s.withdrawn_at IS NULL`,
    [roundTableId, delegationId],
  );
  if (sponsored.length === 0) return;
  const seated = new Set((await tx.findBy(Seat, { roundTableId })).map((seat) => seat.delegationId));
  const where = { id: In(sponsored.map(({ id }) => id)) };
  for (const text of await tx.find(Recommendation, { where, order: { number: "ASC" } })) {
    if (text.state !== RecommendationState.DRAFT && !isVotable(text.state)) continue;
    const sponsors = await sponsorsOf(tx, text.id);
    const others = sponsors.filter((one) => seated.has(one.delegationId));
    const own = sponsors.find((one) => one.delegationId === delegationId)!;
    if (others.length > 0) await leaveSponsors(tx, text, own, others);
  }
}
