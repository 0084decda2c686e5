import type { Transaction } from "../../../../event-log/transactions.js";
import type { Recommendation } from "../../recommendation.entity.js";
import { readCurrentText } from "../../versions/text-versions.js";
import type { RequestedAmendment } from "./amendment-input.js";
import { nextNumber, requireRoomForAmendment } from "./amendment-limits.js";
import type { Amendment } from "../amendment.entity.js";
import { AmendmentState } from "../amendment.enums.js";
import { checkAgainstText } from "./check-against-text.js";
import { requireNoDuplicate } from "./duplicates.js";
import { announceAmendment, insertAmendment } from "./insert-amendment.js";
import { startPositions } from "../positions/stored-positions.js";
import type { Proposer } from "../proposer.js";
import { unsettledAmendments } from "../adoption/settle-amendments.js";

interface NewAmendment {
  readonly id: string;
  readonly requested: RequestedAmendment;
  readonly proposer: Proposer;
  /** The participation. */
  readonly submittedById: string;
  readonly refusesDuplicates: boolean;
}

/** Checks an amendment against a text, stores it as PROPOSED and announces it. The text must be locked and amendable. */
export async function addAmendment(
  tx: Transaction,
  recommendation: Recommendation,
  { id, requested, proposer, submittedById, refusesDuplicates }: NewAmendment,
): Promise<Amendment> {
  const { proposedById, isEnteredByStaff } = proposer;
  const number = await nextNumber(tx, recommendation.id);
  const [text, open] = [await readCurrentText(tx, recommendation), await unsettledAmendments(tx, recommendation.id)];
  const checked = checkAgainstText(text, open, { id, number, proposedById }, requested);
  if (refusesDuplicates)
    requireNoDuplicate(
      text.paragraphs,
      open.filter((one) => one.proposedById === proposedById),
      checked.changes,
    );
  await requireRoomForAmendment(tx, recommendation, proposedById, checked);
  const amendment = await insertAmendment(tx, recommendation, {
    ...checked.columns,
    number,
    state: AmendmentState.PROPOSED,
    proposedById,
    submittedById,
    isEnteredByStaff,
  });
  await startPositions(tx, amendment, proposer);
  await announceAmendment(tx, amendment);
  return amendment;
}
