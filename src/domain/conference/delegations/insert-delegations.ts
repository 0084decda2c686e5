import { type EntityManager, Not } from "typeorm";
import { insertInBatches, type SourcedRow } from "../../../platform/database/batch-insert.js";
import { languageTag } from "../../../platform/graphql/locale.js";
import { Conference } from "../conference.entity.js";
import { RuleSet } from "../rule-sets/rule-set.entity.js";
import { orderLanguage, sortDelegations } from "./delegation-order.rules.js";
import { CHAIR_POSITION, Delegation } from "./delegation.entity.js";

export type NewDelegation = Omit<
  Delegation,
  "conferenceId" | "position" | "votingSuspended" | "withdrawnAt" | "conclusionsRegionId"
>;

/**
 * Inserts delegations, and gives all of the conference their positions; see `sortDelegations()`. Throws `DataRejected`
 * like `insertInBatches`. A new position locks its row against new votes, so the round tables must be locked.
 */
export async function insertDelegations(
  tx: EntityManager,
  conferenceId: string,
  added: readonly SourcedRow<NewDelegation>[],
): Promise<void> {
  const { ruleSetId, workingLanguages } = await tx.findOneByOrFail(Conference, { id: conferenceId });
  const { rules } = await tx.findOneByOrFail(RuleSet, { id: ruleSetId });
  const language = orderLanguage(rules.alphabeticalOrder, workingLanguages.map(languageTag));
  const existing = await tx.find(Delegation, {
    where: { conferenceId, position: Not(CHAIR_POSITION) },
    order: { position: "ASC" },
  });
  const sorted = sortDelegations([...existing, ...added.map(({ row }) => row)], language);
  const positions = new Map(sorted.map(({ id }, index) => [id, index + 1]));
  const moved = existing.flatMap(({ id, position }) => (positions.get(id) === position ? [] : id));
  // The unique index is checked after each row, so the positions must first be out of the way.
  for (const sign of moved.length > 0 ? [-1, 1] : [])
    await tx.query(
      "UPDATE delegation d SET position = m.position FROM unnest($1::uuid[], $2::int[]) AS m(id, position) WHERE d.id = m.id",
      [moved, moved.map((id) => sign * positions.get(id)!)],
    );
  await insertInBatches(
    tx,
    Delegation,
    added.map(({ path, row }) => ({ path, row: { ...row, conferenceId, position: positions.get(row.id)! } })),
  );
}

/** Sorts the delegations again, after a change of their names or of the language that orders them. */
export function reorderDelegations(tx: EntityManager, conferenceId: string): Promise<void> {
  return insertDelegations(tx, conferenceId, []);
}
