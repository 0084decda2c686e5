import { randomInt } from "node:crypto";
import type { EntityManager } from "typeorm";
import { refuseInput } from "../../refusals.js";
import type { Ballot } from "../ballot.entity.js";
import { BallotMode } from "../ballot.enums.js";
import { callingOrder } from "../opening/calling-order.rules.js";
import type { SeatedMember } from "./entitled-delegations.js";

/**
 * Writes the list of eligible delegations of a ballot, with the calling order if it is a roll-call vote. Returns their
 * number. `first` is the delegation that is called first; if it is null, it is drawn by lot.
 */
export async function freezeEligibleDelegations(
  tx: EntityManager,
  ballot: Ballot,
  entitled: readonly SeatedMember[],
  first: string | null,
): Promise<number> {
  if (first !== null && !entitled.some(({ id }) => id === first))
    refuseInput("VALUE_UNKNOWN", "firstCalledId", "This delegation is not entitled to vote at this round table.");
  const ids = entitled.map(({ id }) => id);
  const drawn = first ?? ids[randomInt(ids.length)]!;
  const callingIds = ballot.mode === BallotMode.ROLL_CALL ? callingOrder(ids, drawn) : null;
  await tx.query(
    `INSERT INTO ballot_eligibility (ballot_id, delegation_id, present_at_open, call_order)
     SELECT $1, * FROM unnest($2::uuid[], $3::boolean[], $4::integer[])`,
    [
      ballot.id,
      ids,
      entitled.map(({ present }) => present),
      ids.map((id) => (callingIds === null ? null : callingIds.indexOf(id) + 1)),
    ],
  );
  return entitled.length;
}
