import type { Transaction } from "../../event-log/transactions.js";
import type { Participation } from "../conference/participation.entity.js";
import { ERASED } from "../erased.rules.js";
import { endProposal } from "../recommendation/proposals/end-proposals.js";
import { Proposal } from "../recommendation/proposals/proposal.entity.js";
import { ProposalState } from "../recommendation/proposals/proposal.enums.js";
import { forgetTranslations } from "../translation/stored-translations.js";
import { PersonalDataRecordKind } from "./personal-data.entity.js";
import { recordStep } from "./record-step.js";

/** Erases a proposal with a record of its own. The caller must have the write lock of its round table. */
export async function eraseProposal(tx: Transaction, actor: Participation, proposal: Proposal): Promise<void> {
  if (proposal.state === ProposalState.WAITING) await endProposal(tx, proposal, { state: ProposalState.WITHDRAWN });
  await recordStep(tx, actor, PersonalDataRecordKind.AMENDMENT_ERASED, proposal.id);
  await eraseWordsOf(tx, proposal);
}

export async function eraseWordsOf(tx: Transaction, { id, roundTableId }: Proposal): Promise<void> {
  await tx.update(Proposal, { id }, { text: ERASED, startText: null, startOriginal: null, reason: null });
  await forgetTranslations(tx, roundTableId, [id]);
}
