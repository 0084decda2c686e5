import type { Transaction } from "../../../event-log/transactions.js";
import { refuseInput } from "../../refusals.js";
import type { RoundTableAccess } from "../../round-table/access.js";
import { requireActingDelegation } from "../../round-table/acting-delegation.js";
import { chairDelegationId, requireStaffWriter } from "../chairs-text.js";
import type { Amendment } from "./amendment.entity.js";

export interface Proposer extends Pick<Amendment, "proposedById" | "isEnteredByStaff"> {
  readonly isChair: boolean;
}

/** Returns in whose name the viewer proposes an amendment: their delegation's, another one's, or the chair's. */
export async function requireAmendmentProposer(
  tx: Transaction,
  { roundTable, admission }: RoundTableAccess,
  { onBehalfOfId, isChairsProposal }: { readonly onBehalfOfId: string | null; readonly isChairsProposal: boolean },
): Promise<Proposer> {
  if (!isChairsProposal) {
    const { delegationId, isByStaff } = await requireActingDelegation(
      tx,
      admission,
      onBehalfOfId,
      "propose amendments",
    );
    return { proposedById: delegationId, isEnteredByStaff: isByStaff, isChair: false };
  }
  requireStaffWriter(admission, "A proposal of the chair");
  if (onBehalfOfId !== null)
    refuseInput("VALUES_CONFLICT", "onBehalfOfId", "Send either onBehalfOfId or isChairsProposal, not both.");
  return { proposedById: await chairDelegationId(tx, roundTable.conferenceId), isEnteredByStaff: false, isChair: true };
}
