import type { Transaction } from "../../event-log/transactions.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { Refusal } from "../../platform/kernel/refusal.js";
import { requireAmendable } from "../recommendation/amendments/proposing/amendment-checks.js";
import { requireAmendment } from "../recommendation/amendments/proposing/amendment-input.js";
import { nextNumber, requireRoomForAmendment } from "../recommendation/amendments/proposing/amendment-limits.js";
import { fileAmendmentText } from "../recommendation/amendments/amendment-translation.service.js";
import type { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { AmendmentKind, AmendmentState } from "../recommendation/amendments/amendment.enums.js";
import { checkAgainstText } from "../recommendation/amendments/proposing/check-against-text.js";
import { announceAmendment, insertAmendment } from "../recommendation/amendments/proposing/insert-amendment.js";
import { readTranslations } from "../recommendation/amendments/adoption/merge-translations.js";
import { startPositions } from "../recommendation/amendments/positions/stored-positions.js";
import { unsettledAmendments } from "../recommendation/amendments/adoption/settle-amendments.js";
import { endProposal, requireWaiting } from "../recommendation/proposals/end-proposals.js";
import { Proposal } from "../recommendation/proposals/proposal.entity.js";
import { ProposalState } from "../recommendation/proposals/proposal.enums.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { readCurrentText } from "../recommendation/versions/text-versions.js";
import { refuseState } from "../refusals.js";
import { StoredTranslation } from "../translation/translation.entity.js";
import { type DeskPassage, isOvertaken } from "./tasks.rules.js";

interface Wording {
  readonly text: string;
  /** The participation. */
  readonly by: string;
}

/** Makes an amendment of a waiting proposal, whose recommendation is locked. The wording must be a person's. */
export async function wordProposal(tx: Transaction, passage: DeskPassage, { text, by }: Wording): Promise<void> {
  const proposal = await tx.findOneByOrFail(Proposal, { id: passage.subjectId });
  const { recommendationId, proposedById, paragraphId, afterParagraphId, paragraphKind } = proposal;
  const recommendation = await tx.findOneByOrFail(Recommendation, { id: recommendationId });
  await requireAmendable(tx, recommendation);
  const kind = paragraphId === null ? AmendmentKind.ADD : AmendmentKind.REPLACE;
  const change =
    paragraphId === recommendationId ? { title: text } : { kind, paragraphId, afterParagraphId, paragraphKind, text };
  const requested = requireAmendment({ recommendationId, expectedVersion: recommendation.currentVersion, ...change });
  const identity = { id: uuidv7(), number: await nextNumber(tx, recommendationId), proposedById };
  const open = await unsettledAmendments(tx, recommendationId);
  const checked = checkAgainstText(await readCurrentText(tx, recommendation), open, identity, requested);
  await requireRoomForAmendment(tx, recommendation, proposedById, checked);

  const amendment = await insertAmendment(tx, recommendation, {
    ...checked.columns,
    ...identity,
    state: AmendmentState.PROPOSED,
    submittedById: by,
    isEnteredByStaff: true,
  });
  await startPositions(tx, amendment, { isChair: false });
  await announceAmendment(tx, amendment);
  await endProposal(tx, proposal, { state: ProposalState.WORDED, amendmentId: amendment.id });
  if (!isOvertaken(passage)) await fileOwnWords(tx, recommendation, amendment, proposal);
}

/** Refuses a wording for a proposal that has ended, unless it is the retry of the one that has ended it. */
export async function requireRetry(tx: Transaction, proposal: Proposal, { text, by }: Wording): Promise<void> {
  if (proposal.state !== ProposalState.WORDED) return requireWaiting(proposal);
  if (!(await tx.existsBy(StoredTranslation, { subjectId: proposal.id, isByMachine: false, text, savedById: by })))
    refuseState(
      "PROPOSAL_WORDED",
      proposal,
      "The proposal has been worded and is an amendment now. The staff of the round table can correct that.",
    );
}

/**
 * The delegation's words translate the amendment only if they start from the current translation of the paragraph. Otherwise
 * its adoption would undo a correction of that translation, so the amendment becomes a task like any other.
 */
async function fileOwnWords(
  tx: Transaction,
  recommendation: Recommendation,
  amendment: Amendment,
  { paragraphId, startText, locale, text, submittedById: by }: Proposal,
): Promise<void> {
  if (paragraphId !== null) {
    const translations = await readTranslations(tx, recommendation);
    const found = translations.find((one) => one.id === paragraphId && one.locale === locale && !one.isOutdated);
    if (found?.text !== startText) return;
  }
  try {
    await fileAmendmentText(tx, recommendation, amendment, { locale, text, by });
  } catch (error) {
    // It refuses before it writes, for example if the wording has another number of paragraphs.
    if (!(error instanceof Refusal)) throw error;
  }
}
