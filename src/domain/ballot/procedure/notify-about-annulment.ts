import { type EntityManager, IsNull } from "typeorm";
import { NoticeKind } from "../../notices/notice.entity.js";
import { notifyPeople, withdrawNotices } from "../../notices/notify-about-corrections.js";
import { confirmersOf } from "../../round-table/second-person.js";
import type { Ballot } from "../ballot.entity.js";
import { Annulment } from "./procedure.entity.js";

/** Leaves a notice with exactly those people who can confirm a proposed annulment of the ballot. */
export async function notifyAboutAnnulment(
  tx: EntityManager,
  { id: ballotId, roundTableId }: Pick<Ballot, "id" | "roundTableId">,
): Promise<void> {
  const notice = { kind: NoticeKind.ANNULMENT_PROPOSED, roundTableId, ballotId } as const;
  await withdrawNotices(tx, notice);
  const waiting = await tx.findOneBy(Annulment, { ballotId, withdrawnAt: IsNull(), confirmedAt: IsNull() });
  if (waiting) await notifyPeople(tx, await confirmersOf(tx, roundTableId, waiting), waiting.proposedById, notice);
}
