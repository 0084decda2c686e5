import type { EntityManager } from "typeorm";

/** Call it before delegations move or leave. The follow-up of published conclusions goes on counting them where they were. */
export async function keepRegions(tx: EntityManager, delegationIds: readonly string[]): Promise<void> {
  await tx.query(
    `UPDATE delegation d SET conclusions_region_id = d.region_id FROM conclusions c
     WHERE d.id = ANY($1) AND d.conclusions_region_id IS NULL AND c.conference_id = d.conference_id AND c.published_at IS NOT NULL`,
    [delegationIds],
  );
}
