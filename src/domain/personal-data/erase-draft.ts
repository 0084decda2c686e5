import { In } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import type { Participation } from "../conference/participation.entity.js";
import { DraftingGroup } from "../drafting/groups/drafting-group.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { RecommendationVersion } from "../recommendation/versions/recommendation-version.entity.js";
import { removeText, requireRemovable } from "../recommendation/recommendation.service.js";
import { requireNotWithGroup } from "../recommendation/require-not-with-group.js";
import { acquireRoundTableLock, requireNoOpenBallot } from "../round-table/access.js";
import { forgetTranslations } from "../translation/stored-translations.js";
import { EarlyRows } from "./early-rows.js";
import { eraseComments } from "./erase-comments.js";
import { type PersonalDataRecord, PersonalDataRecordKind } from "./personal-data.entity.js";
import { recordStep } from "./record-step.js";
import { ERASED } from "../erased.rules.js";
import { Proposal } from "../recommendation/proposals/proposal.entity.js";
import { eraseWordsOf } from "./erase-proposals.js";

/**
 * Erases a text on which no ballot was opened: all its versions, translations, amendments, proposals and comments. The copies of drafting
 * groups have the same words, so they are erased with it, and it with them.
 */
export async function eraseDraft(
  tx: Transaction,
  _viewer: Viewer,
  actor: Participation,
  id: string,
): Promise<PersonalDataRecord> {
  const early = await EarlyRows.read(tx, actor.conferenceId, ["recommendation_version", "amendment"]);
  const drafts = await lockWithCopies(tx, id);
  for (const draft of drafts) {
    await requireRemovable(tx, draft);
    await requireNotWithGroup(tx, draft);
    await requireNoOpenBallot(tx, draft.roundTableId, draft.state); // its votes would have to wait
  }

  const records: PersonalDataRecord[] = [];
  for (const draft of drafts) {
    if (!draft.removedAt) await removeText(tx, draft);
    const renewed = early.erase("recommendation_id", draft.id);
    records.push(await recordStep(tx, actor, PersonalDataRecordKind.DRAFT_ERASED, draft.id, renewed));
    for (const sql of ERASE) await tx.query(sql, [draft.id, ERASED]);
    // One statement for each version, because all together can take longer than a statement may.
    for (const version of await tx.findBy(RecommendationVersion, { recommendationId: draft.id }))
      for (const table of ["recommendation_text", "paragraph_text"])
        await tx.query(`UPDATE ${table} SET text = $2 WHERE version_id = $1`, [version.id, ERASED]);
    await eraseComments(tx, "recommendation_id", draft.id);
    for (const proposal of await tx.findBy(Proposal, { recommendationId: draft.id })) await eraseWordsOf(tx, proposal);
    const parts: { id: string }[] = await tx.query(PARTS, [draft.id]);
    await forgetTranslations(tx, draft.roundTableId, [draft.id, ...parts.map((part) => part.id)]);
  }
  return records.find(({ subjectId }) => subjectId === id)!;
}

const PARTS =
  "SELECT id FROM amendment WHERE recommendation_id = $1 UNION ALL SELECT id FROM comment WHERE recommendation_id = $1";

/** `is_erasure()` in the database accepts exactly these values. */
const ERASE = [
  "UPDATE recommendation SET title = $2, title_translations = '{}', outdated_titles = '{}' WHERE id = $1",
  "UPDATE recommendation_version SET title = $2, corrections = NULL WHERE recommendation_id = $1",
  `UPDATE amendment SET text = CASE WHEN text IS NOT NULL THEN $2 END, amended_text = NULL, edits = NULL, changes = NULL, cited = NULL,
     before_adoption = NULL WHERE recommendation_id = $1`,
  `UPDATE amendment_text SET text = $2, edits = NULL, changes = NULL
   WHERE amendment_id IN (SELECT id FROM amendment WHERE recommendation_id = $1)`,
  `UPDATE editorial_correction SET former_words = $2, words = $2 WHERE recommendation_id = $1 AND words IS NOT NULL`,
  // The agenda item of a drafting group has the title of its text.
  `UPDATE agenda_item SET title = $2, title_translations = '{}'
   WHERE id = (SELECT r.agenda_item_id FROM recommendation r JOIN drafting_group g ON g.copy_id = r.id WHERE r.id = $1)`,
];

/** Returns the original text and its copies, with their round tables locked. */
export async function lockWithCopies(tx: Transaction, id: string): Promise<Recommendation[]> {
  const originId = (await tx.findOneBy(DraftingGroup, { copyId: id }))?.originId ?? id;
  const read = async (): Promise<Recommendation[]> => {
    const copyIds = (await tx.findBy(DraftingGroup, { originId })).map(({ copyId }) => copyId);
    const where = { id: In([originId, ...copyIds]) };
    return tx.find(Recommendation, { where, withDeleted: true, order: { roundTableId: "ASC" } });
  };
  for (const { roundTableId } of await read()) await acquireRoundTableLock(tx, roundTableId, "write");
  return read();
}
