import { In } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { Ballot } from "../ballot/ballot.entity.js";
import type { Participation } from "../conference/participation.entity.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { requireNoAmendmentUnderVote } from "../recommendation/amendments/proposing/amendment-checks.js";
import { AmendmentWithdrawal } from "../recommendation/amendments/amendment-withdrawal.entity.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { isInText } from "../recommendation/amendments/amendment.rules.js";
import { AmendmentErasedEvent, idsOf } from "../recommendation/amendments/amendment.events.js";
import { endByWithdrawal } from "../recommendation/amendments/amendment.service.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { refuseState } from "../refusals.js";
import { forgetTranslations } from "../translation/stored-translations.js";
import { EarlyRows } from "./early-rows.js";
import { lockWithCopies } from "./erase-draft.js";
import { PersonalDataRecord, PersonalDataRecordKind } from "./personal-data.entity.js";
import { recordStep } from "./record-step.js";
import { ERASED } from "../erased.rules.js";
import { Proposal } from "../recommendation/proposals/proposal.entity.js";
import { eraseProposal } from "./erase-proposals.js";

/**
 * Erases an amendment that had no ballot and changed nothing. The amendments to it, its copies in drafting groups and
 * those under a corrected name have the same words, so they are erased with it. So are its wordings before a correction,
 * unless the record keeps them. A later wording stays, because the correction may have removed what must go.
 */
export async function eraseAmendment(
  tx: Transaction,
  _viewer: Viewer,
  actor: Participation,
  id: string,
): Promise<PersonalDataRecord> {
  const { recommendationId } = await tx.findOneByOrFail(Amendment, { id });
  const ofDraft = await tx.findOneBy(PersonalDataRecord, { subjectId: recommendationId });
  if (ofDraft) return ofDraft;
  const early = await EarlyRows.read(tx, actor.conferenceId, ["amendment"]);
  const texts = await lockWithCopies(tx, recommendationId);
  const withEarlier = await readRelated(tx, id, texts, true);
  const related = (await findKept(tx, withEarlier)) ? await readRelated(tx, id, texts, false) : withEarlier;
  const kept = await findKept(tx, related);
  if (kept)
    refuseState(
      "AMENDMENT_IN_RECORD",
      kept,
      "This amendment, an amendment to it or its copy in a drafting group had a ballot or was accepted, so its words stay in the record.",
    );

  for (const { id: subjectId } of related) {
    if (await tx.existsBy(PersonalDataRecord, { subjectId })) continue;
    const amendment = await tx.findOneByOrFail(Amendment, { id: subjectId }); // it lapses when its parent is withdrawn
    if (amendment.settledAt === null) {
      await requireNoAmendmentUnderVote(
        tx,
        texts.find((text) => text.id === amendment.recommendationId)!,
      );
      await endByWithdrawal(tx, amendment);
    }
    await recordStep(tx, actor, PersonalDataRecordKind.AMENDMENT_ERASED, subjectId, early.erase("id", subjectId));
    await tx.query(ERASE, [subjectId, ERASED]);
    await tx.query("DELETE FROM amendment_text WHERE amendment_id = $1", [subjectId]);
    await tx.query(ERASE_SAVED_COPIES, [amendment.recommendationId, { amendments: [{ id: subjectId }] }]);
    await forgetTranslations(tx, amendment.roundTableId, [subjectId]);
    for (const proposal of await tx.findBy(Proposal, { amendmentId: subjectId }))
      await eraseProposal(tx, actor, proposal);
    tx.publish(AmendmentErasedEvent, amendment.roundTableId, idsOf(amendment));
  }
  return tx.findOneByOrFail(PersonalDataRecord, { subjectId: id });
}

/** `is_amendment_erasure()` in the database accepts exactly these two changes. A reason can quote the words. */
const ERASE = `UPDATE amendment SET text = CASE WHEN text IS NOT NULL THEN $2 END, amended_text = NULL, edits = NULL, changes = NULL,
  cited = NULL, reason = NULL WHERE id = $1`;
/** Otherwise the annulment of another amendment would bring it back. */
const ERASE_SAVED_COPIES = `UPDATE amendment SET before_adoption = without_erased_amendments(before_adoption)
  WHERE recommendation_id = $1 AND before_adoption @> $2`;

/** Returns an amendment with its copies and the amendments to them. Each comes before those that amend it. */
async function readRelated(
  tx: Transaction,
  id: string,
  texts: readonly Recommendation[],
  withEarlierWordings: boolean,
): Promise<Amendment[]> {
  const textIds = In(texts.map((text) => text.id));
  const all = await tx.find(Amendment, { where: { recommendationId: textIds }, order: { number: "ASC" } });
  const groups = await tx.findBy(DraftingGroup, { copyId: textIds });
  const origins = new Map(groups.flatMap(({ amendmentOrigins }) => Object.entries(amendmentOrigins)));
  const corrections = await tx.findBy(AmendmentWithdrawal, { amendmentId: In(all.map((one) => one.id)) });
  const replacements = (isReworded: boolean): Map<string, string | null> =>
    new Map(
      corrections.filter((one) => one.isReworded === isReworded).map((one) => [one.amendmentId, one.replacementId]),
    );
  const [renamed, reworded] = [replacements(false), replacements(true)];
  const isCopy = (one: Amendment, of: Amendment): boolean =>
    origins.get(one.id) === of.id || renamed.get(of.id) === one.id || isCarriedBack(one, of);
  const follows = (one: Amendment, known: Amendment): boolean =>
    one.parentId === known.id || (withEarlierWordings && reworded.get(one.id) === known.id);
  const related = new Set(all.filter((one) => one.id === id));
  for (const known of related)
    for (const one of all) if (follows(one, known) || isCopy(one, known) || isCopy(known, one)) related.add(one);
  return all.filter((one) => related.has(one));
}

/** What a group hands back has no link to its source. */
function isCarriedBack(one: Amendment, source: Amendment): boolean {
  return (
    one.recommendationId !== source.recommendationId &&
    one.proposedById === source.proposedById &&
    one.text !== null &&
    one.text === (source.amendedText ?? source.text)
  );
}

/** Returns one of the amendments whose words the record keeps. */
async function findKept(tx: Transaction, related: readonly Amendment[]): Promise<Amendment | undefined> {
  const ids = related.map(({ id }) => id);
  const ballot = await tx.findOneBy(Ballot, { amendmentId: In(ids) });
  return related.find(
    ({ id, state, parentId }) => id === ballot?.amendmentId || (isInText(state) && !ids.includes(parentId!)),
  );
}
