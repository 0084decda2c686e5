import { type EntityManager, IsNull } from "typeorm";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import { refuseState } from "../refusals.js";
import type { Recommendation } from "./recommendation.entity.js";

/** Throws `InvalidState` while a drafting group has the text. Its wording will replace this one, so nothing may change or decide it. */
export async function requireNotWithGroup(tx: EntityManager, recommendation: Recommendation): Promise<void> {
  if (await tx.existsBy(DraftingGroup, { originId: recommendation.id, returnedAt: IsNull() }))
    refuseState("TEXT_WITH_GROUP", recommendation, "A drafting group has the text. It must give it back first.");
}
