import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { blankTopicsOf } from "../breakout/topics/blank-topics.js";
import { Idea } from "../breakout/ideas/idea.entity.js";
import { idsOfIdea, withdrawIdea } from "../breakout/ideas/idea.service.js";
import { lockBreakout } from "../breakout/lock-breakout.js";
import { holdStructure, requireSecretariat } from "../conference/lock-conference.js";
import { Participation } from "../conference/participation.entity.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { AudienceQuestion, AudienceQuestionState } from "../presentations/audience-question.entity.js";
import { publishQuestion, withdrawQuestion } from "../presentations/audience-question.service.js";
import { AudienceQuestionChangedEvent } from "../presentations/presentation.events.js";
import { Comment } from "../comments/comment.entity.js";
import { withdrawComment } from "../comments/comment.service.js";
import { acquireRoundTableLock, lockRow } from "../round-table/access.js";
import { findPlenaryId } from "../round-table/lock-with-plenary.js";
import { eraseDraft } from "./erase-draft.js";
import { eraseComments } from "./erase-comments.js";
import { PersonalDataRecord, PersonalDataRecordKind } from "./personal-data.entity.js";
import { ACTION, lockAsSecretariat, recordStep } from "./record-step.js";
import { eraseAmendment } from "./erase-amendment.js";
import { ERASED } from "../erased.rules.js";
import { Proposal } from "../recommendation/proposals/proposal.entity.js";
import { eraseProposal } from "./erase-proposals.js";

const { COMMENT_ERASED, QUESTION_ERASED, IDEA_ERASED } = PersonalDataRecordKind;

/**
 * Lets the secretariat erase texts, also withdrawn ones and after the close. A text is withdrawn first, so that screens learn
 * of it from events that they know.
 */
export class ErasureService {
  constructor(private readonly transactions: Transactions) {}

  /** Returns the earlier record if the text is erased already. */
  erase(viewer: Viewer, textId: string): Promise<PersonalDataRecord> {
    const id = requireId(textId);
    return this.transactions.run(viewer, async (tx) => {
      const { actor, text } = await lockForErasure(tx, viewer, id);
      const earlier = await tx.findOneBy(PersonalDataRecord, { subjectId: id });
      return earlier ?? ERASERS[text.table](tx, viewer, actor, id);
    });
  }
}

/**
 * Takes the locks in the order of a change of the structure, but of the round tables only that of the text, and for an idea the
 * plenary, whose table can have its words. It holds the structure alone, because enrolling and anonymising share it, and lock the conference before round tables.
 */
async function lockForErasure(
  tx: Transaction,
  viewer: Viewer,
  id: string,
): Promise<{ actor: Participation; text: Text }> {
  const seen = (await tx.findOneBy(Participation, { accountId: viewer.accountId })) ?? refuse(new NotFound());
  await requireSecretariat(tx, viewer, seen.conferenceId, ACTION);
  await holdStructure(tx, seen.conferenceId, "write");
  const [text]: Text[] = await tx.query(TABLE_OF, [id, seen.conferenceId]);
  if (!text) return refuse(new NotFound());
  const plenaryId = text.table === "idea" ? await findPlenaryId(tx, text.roundTableId) : null;
  for (const roundTableId of [text.roundTableId, plenaryId ?? []].flat().sort())
    await acquireRoundTableLock(tx, roundTableId, "write");
  return { actor: await lockAsSecretariat(tx, viewer), text };
}

interface Text {
  readonly table: keyof typeof ERASERS;
  readonly roundTableId: string;
}

type Eraser = (tx: Transaction, viewer: Viewer, actor: Participation, id: string) => Promise<PersonalDataRecord>;

const eraseComment: Eraser = async (tx, viewer, actor, id) => {
  const { row: comment } = await lockRow(tx, viewer, Comment, id, "write");
  if (!comment.withdrawnAt) await withdrawComment(tx, comment);
  await eraseComments(tx, "id", id);
  return recordStep(tx, actor, COMMENT_ERASED, id);
};

const eraseQuestion: Eraser = async (tx, viewer, actor, id) => {
  const { row: question } = await lockRow(tx, viewer, AudienceQuestion, id, "write");
  if (question.state !== AudienceQuestionState.WITHDRAWN) await withdrawQuestion(tx, question);
  // The question into which it was merged has less support now.
  if (question.mergedIntoId)
    publishQuestion(tx, { ...question, id: question.mergedIntoId }, AudienceQuestionChangedEvent);
  await tx.update(AudienceQuestion, { id }, { text: ERASED });
  return recordStep(tx, actor, QUESTION_ERASED, id);
};

const eraseIdea: Eraser = async (tx, viewer, actor, id) => {
  const idea = await tx.findOneByOrFail(Idea, { id });
  const access = await lockBreakout(tx, viewer, idea.breakoutId);
  for (const rowId of await idsOfIdea(tx, idea)) {
    if (!(await tx.findOneByOrFail(Idea, { id: rowId })).withdrawnAt) await withdrawIdea(tx, access.breakout, rowId);
    await blankTopicsOf(tx, access, [rowId]);
    const copies =
      "UPDATE reported_topic SET title = $2 WHERE topic_id IN (SELECT id FROM idea_topic WHERE idea_id = $1)";
    await tx.query(copies, [rowId, ERASED]);
    await tx.query("UPDATE idea_wording SET body = $2 WHERE idea_id = $1", [rowId, ERASED]);
    await recordStep(tx, actor, IDEA_ERASED, rowId);
  }
  return tx.findOneByOrFail(PersonalDataRecord, { subjectId: id });
};

/** A proposal and its amendment say the same, so they are erased together or not at all. */
const eraseProposalOrItsAmendment: Eraser = async (tx, viewer, actor, id) => {
  const proposal = await tx.findOneByOrFail(Proposal, { id });
  const ofDraft = await tx.findOneBy(PersonalDataRecord, { subjectId: proposal.recommendationId });
  if (ofDraft) return ofDraft;
  if (proposal.amendmentId === null) await eraseProposal(tx, actor, proposal);
  else await eraseAmendment(tx, viewer, actor, proposal.amendmentId);
  return tx.findOneByOrFail(PersonalDataRecord, { subjectId: id });
};

const ERASERS = {
  comment: eraseComment,
  audience_question: eraseQuestion,
  idea: eraseIdea,
  recommendation: eraseDraft,
  amendment: eraseAmendment,
  proposal: eraseProposalOrItsAmendment,
};

const TABLE_OF = Object.keys(ERASERS)
  .map(
    (table) =>
      `SELECT '${table}' AS "table", t.id AS "roundTableId" FROM ${table} x JOIN round_table t ON t.id = x.round_table_id WHERE x.id = $1 AND t.conference_id = $2`,
  )
  .join(" UNION ALL ");
