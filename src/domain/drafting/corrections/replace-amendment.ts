import type { Transaction } from "../../../event-log/transactions.js";
import { Notice, NoticeKind } from "../../notices/notice.entity.js";
import { notifyDelegations } from "../../notices/notify-about-corrections.js";
import { nextNumber, requireRoomForAmendment } from "../../recommendation/amendments/proposing/amendment-limits.js";
import { AmendmentText } from "../../recommendation/amendments/amendment-text.entity.js";
import { AmendmentWithdrawal } from "../../recommendation/amendments/amendment-withdrawal.entity.js";
import { type Amendment, AmendmentAcceptance } from "../../recommendation/amendments/amendment.entity.js";
import { AmendmentState } from "../../recommendation/amendments/amendment.enums.js";
import { AmendmentCorrectedEvent, idsOf } from "../../recommendation/amendments/amendment.events.js";
import { endByWithdrawal } from "../../recommendation/amendments/amendment.service.js";
import { changesOf, columnsFor } from "../../recommendation/amendments/change.rules.js";
import { checkAgainstText } from "../../recommendation/amendments/proposing/check-against-text.js";
import { announceAmendment, insertAmendment } from "../../recommendation/amendments/proposing/insert-amendment.js";
import type { LockedAmendment } from "../../recommendation/amendments/lock-amendment.js";
import { inLanguage, readTexts, textColumnsFor } from "../../recommendation/amendments/adoption/merge-translations.js";
import { Stance } from "../../recommendation/amendments/positions/position.enums.js";
import * as stored from "../../recommendation/amendments/positions/stored-positions.js";
import type { Proposer } from "../../recommendation/amendments/proposer.js";
import { unsettledAmendments } from "../../recommendation/amendments/adoption/settle-amendments.js";
import { readCurrentText } from "../../recommendation/versions/text-versions.js";
import { refuseInput } from "../../refusals.js";
import { correctedRequest, withContradictions } from "./amendment-correction.rules.js";

interface Replacement {
  readonly id: string;
  readonly proposer: Proposer;
  /** New texts by the ids of their changes. */
  readonly texts: ReadonlyMap<string, string>;
}

/** Withdraws an amendment and proposes its correction. Only the same words keep what others have said or written about them. */
export async function replaceAmendment(
  tx: Transaction,
  { access: { admission }, recommendation, amendment }: LockedAmendment,
  { id, proposer, texts }: Replacement,
): Promise<Amendment> {
  const { proposedById, isEnteredByStaff } = proposer;
  const text = await readCurrentText(tx, recommendation);
  const others = (await unsettledAmendments(tx, recommendation.id)).filter((one) => one.id !== amendment.id);
  const number = await nextNumber(tx, recommendation.id);
  const requested = correctedRequest(amendment, text.paragraphs, texts);
  const checked = checkAgainstText(text, others, { id, number, proposedById }, requested);
  const isReworded = changesOf(amendment).some((one, index) => one.text !== checked.changes[index]!.text);
  if (!isReworded && proposedById === amendment.proposedById)
    refuseInput("NO_CORRECTION", "wordings", "The amendment already has these words and this proposer.");
  const positions = await stored.readPositions(tx, await stored.readSharedWordings(tx, amendment.id));

  await endByWithdrawal(tx, amendment);
  await requireRoomForAmendment(tx, recommendation, proposedById, checked);
  const replacement = await insertAmendment(tx, recommendation, {
    ...checked.columns,
    ...columnsFor(checked.columns, withContradictions(amendment, checked.changes)),
    number,
    state: isReworded ? AmendmentState.PROPOSED : amendment.state,
    alternatives: isReworded ? [] : amendment.alternatives,
    proposedById,
    submittedById: admission.participationId,
    isEnteredByStaff,
  });
  const withdrawnById = admission.participationId;
  await tx.insert(AmendmentWithdrawal, { amendmentId: amendment.id, withdrawnById, replacementId: id, isReworded });
  if (!isReworded) {
    // The support that came with the wrong name was never given.
    const given = positions.filter(
      (one) => one.delegationId !== amendment.proposedById || !one.isNotedByStaff || one.stance !== Stance.SUPPORT,
    );
    await stored.copyPositions(tx, given, id);
    await keepWorkOnWords(tx, amendment, replacement);
  }
  await stored.startPositions(tx, replacement, proposer);
  await tx.delete(Notice, { amendmentId: amendment.id });
  await announceAmendment(tx, replacement);
  const { roundTableId } = amendment;
  // Otherwise the notice about the replacement says enough.
  if (proposedById !== amendment.proposedById) {
    const notice = { kind: NoticeKind.CHANGED_BY_STAFF, roundTableId, amendmentId: amendment.id } as const;
    await notifyDelegations(tx, [amendment.proposedById], withdrawnById, notice);
  }
  tx.publish(AmendmentCorrectedEvent, roundTableId, { ...idsOf(amendment), replacementId: id, isReworded });
  return replacement;
}

/** Copies the translations, the acceptances of sponsors, and the rulings on alternatives. */
async function keepWorkOnWords(tx: Transaction, earlier: Amendment, replacement: Amendment): Promise<void> {
  const amendmentId = replacement.id;
  const ids = changesOf(replacement).map(({ id }) => id);
  for (const one of await readTexts(tx, [earlier])) {
    const translated = inLanguage([earlier], [one], one.locale).map((change, at) => ({ ...change, id: ids[at]! }));
    if (translated.length > 0)
      await tx.insert(AmendmentText, { ...one, amendmentId, ...textColumnsFor(amendmentId, translated) });
  }
  for (const one of await tx.findBy(AmendmentAcceptance, { amendmentId: earlier.id }))
    await tx.insert(AmendmentAcceptance, { ...one, amendmentId });
  await tx.query(
    `UPDATE amendment SET alternatives = array_replace(alternatives, $2, $3)
     WHERE recommendation_id = $1 AND settled_at IS NULL AND $2 = ANY(alternatives)`,
    [earlier.recommendationId, earlier.number, replacement.number],
  );
}
