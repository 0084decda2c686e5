import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../../platform/database/prepared-statements.js";
import { QUOTAS } from "../../quotas.rules.js";
import { refuseInput, refuseViewer, requireRoom } from "../../refusals.js";
import type { Admission } from "../../round-table/admission.policy.js";
import type { Breakout } from "../breakout.entity.js";
import { isStaff, memberDelegationOf, requireStaff } from "../breakout.policy.js";

interface Author {
  readonly id: string;
  readonly is_seated: boolean;
  idea_count: number;
}

/** Decides which delegations can get a new idea in a locked breakout. */
export class IdeaAuthors {
  private constructor(
    private readonly byId: ReadonlyMap<string, Author>,
    private postedCount: number,
  ) {}

  /** The other methods take only these delegations. */
  static async read(
    tx: EntityManager,
    breakout: Pick<Breakout, "id" | "roundTableId">,
    delegationIds: readonly string[],
  ): Promise<IdeaAuthors> {
    const rows = await queryPrepared<Author & { posted_count: number }>(
      tx,
      "idea_authors",
      `SELECT k.id, (SELECT count(*)::int FROM idea WHERE breakout_id = $1 AND delegation_id = k.id) AS idea_count,
         (SELECT count(*) > 0 FROM seat s JOIN delegation d ON d.id = s.delegation_id
          WHERE s.round_table_id = $2 AND d.id = k.id AND s.ended_at IS NULL AND d.kind = 'MEMBER') AS is_seated,
         (SELECT posted_count FROM breakout WHERE id = $1) AS posted_count
       FROM unnest($3::uuid[]) k(id)`,
      [breakout.id, breakout.roundTableId, [...new Set(delegationIds)]],
    );
    return new IdeaAuthors(new Map(rows.map((row) => [row.id, row])), rows[0]?.posted_count ?? 0);
  }

  /** Returns the delegation if the viewer may post for it. */
  requireAuthor(admission: Admission, delegationId: string | null): string {
    if (delegationId === null)
      return isStaff(admission)
        ? refuseInput("VALUE_MISSING", "delegationId", "Name the delegation that said this.")
        : refuseViewer("DELEGATIONS_ONLY", "Only member delegations with a seat at this round table can post ideas.");
    if (delegationId === memberDelegationOf(admission)) return delegationId;
    requireStaff(admission, "Entering an idea for another delegation");
    if (!this.byId.get(delegationId)!.is_seated)
      refuseInput("VALUE_UNKNOWN", "delegationId", "This is not a member delegation with a seat at this round table.");
    return delegationId;
  }

  /** Refuses if a quota is reached. Withdrawn ideas count, too. */
  requireRoom(delegationId: string): void {
    const { idea_count: count } = this.byId.get(delegationId)!;
    requireRoom("QUOTA_REACHED", count, QUOTAS.ideasOfDelegation, "A delegation can post {quota} ideas on an item.");
    requireRoom("QUOTA_REACHED", this.postedCount, QUOTAS.ideasOfBreakout, "An item can have {quota} ideas.");
  }

  /** Counts an idea that is not stored yet. */
  count(delegationId: string): void {
    this.byId.get(delegationId)!.idea_count += 1;
    this.postedCount += 1;
  }
}
