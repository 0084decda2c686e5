import type { EntityManager } from "typeorm";
import { NoticeKind } from "../notices/notice.entity.js";
import { notifyPeople, withdrawNotices } from "../notices/notify-about-corrections.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { confirmersOf } from "../round-table/second-person.js";
import { CorrigendumState } from "./corrigendum.enums.js";
import { readCorrigenda } from "./corrigendum.loaders.js";

/** Leaves a notice with exactly those people who can confirm a proposed corrigendum to the text. */
export async function notifyConfirmers(
  tx: EntityManager,
  { id, roundTableId }: Pick<Recommendation, "id" | "roundTableId">,
): Promise<void> {
  const notice = { kind: NoticeKind.CORRIGENDUM_PROPOSED, roundTableId, recommendationId: id } as const;
  await withdrawNotices(tx, notice);
  for (const one of await readCorrigenda(tx, id))
    if (one.state === CorrigendumState.PROPOSED)
      await notifyPeople(tx, await confirmersOf(tx, roundTableId, one), one.proposedById, notice);
}
