import type { Transaction } from "../../../../event-log/transactions.js";
import { notifyAboutAmendment, notifyEnteredForDelegation } from "../../../notices/notify.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { AMENDMENT_CONTENT, AMENDMENT_ROWS } from "../amendment.audit.js";
import { Amendment } from "../amendment.entity.js";
import { AmendmentProposedEvent, idsOf } from "../amendment.events.js";

/** All others are required, so that a copy of an amendment cannot lose a new column. */
type Filled =
  "roundTableId" | "baseVersion" | "beforeAdoption" | "alternatives" | "reason" | "proposedAt" | "settledAt";
type Columns = Omit<Amendment, Filled> & Partial<Pick<Amendment, "alternatives">>;

/** Stores an amendment to the current version of a locked text, and records it in the audit trail. */
export async function insertAmendment(tx: Transaction, text: Recommendation, columns: Columns): Promise<Amendment> {
  const { id } = columns;
  await tx.insert(Amendment, { ...columns, roundTableId: text.roundTableId, baseVersion: text.currentVersion });
  tx.auditNew(AMENDMENT_CONTENT, id);
  await tx.audit(AMENDMENT_ROWS, { id });
  return tx.findOneByOrFail(Amendment, { id });
}

/** Tells the round table, the sponsors of the text, and the delegation for which staff have typed. */
export async function announceAmendment(tx: Transaction, amendment: Amendment): Promise<void> {
  const { id: amendmentId, roundTableId, proposedById, isEnteredByStaff } = amendment;
  await notifyAboutAmendment(tx, amendment);
  if (isEnteredByStaff) await notifyEnteredForDelegation(tx, roundTableId, proposedById, { amendmentId });
  const payload = { ...idsOf(amendment), ...(isEnteredByStaff && { onBehalfOfId: proposedById }) };
  tx.publish(AmendmentProposedEvent, roundTableId, payload);
}
