import type { Reader } from "../../../platform/database/database.js";
import { columnsOf, forEachKey, queryPrepared, toEntity } from "../../../platform/database/prepared-statements.js";
import { type Context, orderByKey } from "../../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { Participation } from "../participation.entity.js";
import { CredentialDecision } from "./credential-decision.entity.js";
import { Delegate } from "./delegate.entity.js";
import { CHAIR_POSITION, Delegation } from "./delegation.entity.js";
import { VotingRightRecord } from "./voting-right-record.entity.js";

export const delegationById = rowBy(Delegation, "id");

export const delegateById = rowBy(Delegate, "id");

/** Decisions on the credentials of each delegation, oldest first. */
export const decisionsOn = rowsBy(CredentialDecision, "delegationId", { orderBy: "number" });

/** Suspensions and restorations of the voting rights of each delegation, oldest first. */
export const votingRightsOf = rowsBy(VotingRightRecord, "delegationId", { orderBy: "number" });

/** The current delegate of each participation; null for staff and for people who left their delegation. */
export const delegateByParticipation = rowBy(Delegate, "participationId", { where: "withdrawn_at IS NULL" });

export const delegatesOf = rowsBy(Delegate, "delegationId", { where: "withdrawn_at IS NULL", orderBy: "id" });

/** All delegations of each conference in their order. */
export const delegationsOfConference = rowsBy(Delegation, "conferenceId", {
  where: `position <> ${CHAIR_POSITION} AND withdrawn_at IS NULL`,
  orderBy: "position",
});

/** The delegation of each participant; null if the person belongs to none. */
export async function delegationByParticipation(
  reader: Reader,
  ids: readonly string[],
): Promise<(Delegation | null)[]> {
  return reader.read(async (tx) => {
    const select = `SELECT k.id AS participation_id, ${columnsOf(tx, Delegation, "n")} FROM delegation n
      WHERE n.id = (SELECT delegation_id FROM delegate WHERE participation_id = k.id AND withdrawn_at IS NULL)`;
    const rows = await queryPrepared<{ participation_id: string }>(
      tx,
      "delegations_of_people",
      forEachKey(["id"], select),
      [ids],
    );
    return orderByKey(ids, rows, (row) => row.participation_id).map((row) => row && toEntity(tx, Delegation, row));
  });
}

/** Loads a participant who is usually shown with the delegation, such as the author of a comment, with one statement for both. */
export async function participationWithDelegation(context: Context, id: string): Promise<Participation> {
  const [participation, delegation] = (await context.load(participationsWithDelegations, id))!;
  context.prime(delegationByParticipation, id, delegation);
  return participation;
}

async function participationsWithDelegations(
  reader: Reader,
  ids: readonly string[],
): Promise<([Participation, Delegation | null] | null)[]> {
  return reader.read(async (tx) => {
    const select = `SELECT ${columnsOf(tx, Participation, "p")}, ${columnsOf(tx, Delegation, "n", "n_")} FROM participation p
      LEFT JOIN delegation n ON n.id = (SELECT delegation_id FROM delegate WHERE participation_id = k.id AND withdrawn_at IS NULL)
      WHERE p.id = k.id`;
    const rows = await queryPrepared<{ id: string; n_id: string | null }>(
      tx,
      "people_with_delegations",
      forEachKey(["id"], select),
      [ids],
    );
    return orderByKey(ids, rows, (row) => row.id).map(
      (row) => row && [toEntity(tx, Participation, row), row.n_id ? toEntity(tx, Delegation, row, "n_") : null],
    );
  });
}

/** SQL that orders the rows of a table by their delegation. With a join, the plan would read the delegations of all conferences. */
export function byDelegation(table: string): string {
  return `(SELECT position FROM delegation WHERE id = ${table}.delegation_id)`;
}
