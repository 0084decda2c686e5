import type { EntityManager } from "typeorm";
import type { QuorumCount } from "../conference/rule-sets/quorum.rules.js";
import { refuseState } from "../refusals.js";
import { type AdmissionRow, admissionsOf } from "../round-table/admission.policy.js";
import { type QuorumStatus, quorumStatusesOf } from "../round-table/quorum-status.js";
import { QuorumState } from "../round-table/quorum.types.js";
import type { RoundTableConsequences } from "./consequences.types.js";
import type { StructureChange } from "./structure-change.js";

/**
 * Throws `InvalidState` while one of these round tables has a ballot that is open or not declared. A decision without an
 * eligible delegation, which an earlier release could make, can never be declared.
 */
export async function requireBallotsDeclared(tx: EntityManager, roundTableIds: readonly string[]): Promise<void> {
  const ballots: { id: string; state: string; title: string }[] = await tx.query(
    `SELECT b.id, b.state, t.title FROM ballot b JOIN round_table t ON t.id = b.round_table_id
     WHERE t.id = ANY($1) AND b.state IN ('OPEN', 'LOCKING', 'CLOSED')
       AND NOT EXISTS (SELECT FROM decision WHERE ballot_id = b.id AND eligible = 0)
     ORDER BY b.state = 'CLOSED', b.id`,
    [roundTableIds],
  );
  const [first] = ballots;
  if (!first) return;
  if (first.state === "CLOSED")
    refuseState(
      "DECISION_NOT_DECLARED",
      first,
      `A decision of “${first.title}” is not declared yet. Declare it first.`,
      ballots,
    );
  refuseState(
    "BALLOT_OPEN",
    first,
    `A ballot is open at “${first.title}”. Wait until its result is declared.`,
    ballots,
  );
}

/** The quorum of round tables before a change, by their ids. */
export type QuorumBefore = ReadonlyMap<string, QuorumStatus>;

/** Adds the round tables in `before` to the consequences, and returns their entries with the quorum as it is now. */
export async function addRoundTableConsequences(
  { tx, roundTables, consequences }: StructureChange,
  before: QuorumBefore,
): Promise<{ entry: RoundTableConsequences; quorum: QuorumCount }[]> {
  const ids = [...before.keys()];
  const after = await quorumStatusesOf(tx, ids);
  const decided: { id: string; count: number }[] = await tx.query(
    `SELECT round_table_id AS id, count(*)::int AS count FROM ballot
     WHERE round_table_id = ANY($1) AND state = 'DECLARED' GROUP BY 1`,
    [ids],
  );
  return roundTables.flatMap((roundTable) => {
    const [earlier, now] = [before.get(roundTable.id), after.get(roundTable.id)];
    if (!earlier || !now) return [];
    const entry = {
      roundTable,
      seatedDelegations: [],
      unseatedDelegations: [],
      memberCountBefore: earlier.attendance.members,
      memberCount: now.attendance.members,
      quorumBefore: new QuorumState(earlier.quorum),
      quorum: new QuorumState(now.quorum),
      decisionCount: decided.find(({ id }) => id === roundTable.id)?.count ?? 0,
    };
    consequences.roundTables.push(entry);
    return { entry, quorum: now.quorum };
  });
}

/** Returns the accounts that each of these round tables admits, each with the id of the delegation whose seat it uses. */
export async function admittedAt(
  tx: EntityManager,
  roundTableIds: readonly string[],
): Promise<Map<string, Map<string, string | null>>> {
  const rows: (AdmissionRow & { account_id: string })[] = await tx.query(admissionsOf("t.id = ANY($1)"), [
    roundTableIds,
  ]);
  const admitted = new Map(roundTableIds.map((id) => [id, new Map<string, string | null>()]));
  for (const row of rows) admitted.get(row.round_table_id)!.set(row.account_id, row.delegation_id);
  return admitted;
}
