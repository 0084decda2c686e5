import { IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { NotFound } from "../../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../../platform/graphql/input.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { refuse } from "../../../platform/kernel/refusal.js";
import { Delegate } from "../../conference/delegations/delegate.entity.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { NoticeKind } from "../../notices/notice.entity.js";
import { notifyDelegations } from "../../notices/notify-about-corrections.js";
import { RATES } from "../../quotas.rules.js";
import { refuseViewer } from "../../refusals.js";
import { type Admission, mayPreside, seesHiddenNames } from "../../round-table/admission.policy.js";
import { findAdmission, requireNotOver } from "../../round-table/access.js";
import { withCheckIn } from "../../round-table/attendance/automatic-check-in.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { findPlenaryId, lockWithPlenary } from "../../round-table/lock-with-plenary.js";
import { RoomQueue } from "../../round-table/room-queue.js";
import { copyTranslationsTo, forgetTranslations } from "../../translation/stored-translations.js";
import { blankTopicsOf } from "../topics/blank-topics.js";
import { IDEA_ROWS, IDEA_WORDING_ROWS } from "../breakout.audit.js";
import { Breakout } from "../breakout.entity.js";
import {
  IdeaEditedEvent,
  IdeaMovedEvent,
  IdeaPostedEvent,
  IdeaSupportChangedEvent,
  IdeaWithdrawnEvent,
} from "../breakout.events.js";
import { ideaById, supportsOf, wordingOf } from "../breakout.loaders.js";
import { isStaff, memberDelegationOf, requireStaff } from "../breakout.policy.js";
import { IdeaAuthors } from "./idea-authors.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";
import { requireSeenIdea } from "./idea-support.service.js";
import { Idea, IdeaSupport } from "./idea.entity.js";
import type { EditIdeaInput, PostIdeaInput } from "./idea.inputs.js";
import { insertIdeas, insertWordings, type Wording } from "./insert-ideas.js";
import { type BreakoutAccess, keysOf, lockPart, requireOpenBreakout } from "../lock-breakout.js";
import { type PostedIdea, prepareIdeas, type SentIdea } from "./prepare-ideas.js";
import { show } from "../screens.js";
import { MAX_IDEA_LENGTH } from "../titles.js";

/** Posts, edits and withdraws ideas. */
export class IdeaService {
  private readonly newIdeas: RoomQueue<SentIdea, PostedIdea>;

  constructor(private readonly transactions: Transactions) {
    this.newIdeas = new RoomQueue(transactions, { subject: Breakout, prepare: prepareIdeas });
  }

  post(viewer: Viewer, input: PostIdeaInput): Promise<PostedIdea> {
    const wording = requireWording(input);
    const forId = input.delegationId == null ? null : requireId(input.delegationId);
    const answerPartId = input.answerPartId == null ? null : requireId(input.answerPartId);
    const breakoutId = requireId(input.breakoutId);
    const namesHidden = input.namesHidden ?? null;
    const idea = { wording, forId, answerPartId, namesHidden };
    return withCheckIn(this.transactions, viewer, () => this.newIdeas.run(viewer, breakoutId, idea));
  }

  /** The idea keeps its topic and its support, and its supporters are told. Safe to repeat. */
  edit(viewer: Viewer, input: EditIdeaInput): Promise<Idea> {
    const wording = requireWording(input);
    const forId = input.delegationId == null ? null : requireId(input.delegationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: idea, ...access } = await lockPart(tx, viewer, ideaById, input.ideaId);
      const { breakout, roundTable, admission } = access;
      if (idea.withdrawnAt) return (await findReplacement(tx, access, idea, forId, wording)) ?? refuse(new NotFound());
      if (!(await mayEdit(tx, access, idea))) refuseViewer("PROPOSER_ONLY", "Only its delegation may change an idea.");
      const before = (await findIn(tx, wordingOf, idea.id))!;
      const isReworded = !isSameWording({ ...before, locale: idea.correctedLocale ?? before.locale }, wording);
      const newOwnerId = forId === idea.delegationId ? null : forId;
      if (!isReworded && !newOwnerId) return idea;
      if (newOwnerId) await requireNewOwner(tx, access, idea, newOwnerId);
      requireOpenBreakout(breakout);
      requireNotOver(roundTable);
      requireSeenIdea(idea, input.expectedVersion ?? before.number, before.number);
      await limitRate(tx, admission, "ideas", RATES.ideas);

      const number = before.number + (isReworded ? 1 : 0);
      const edited = newOwnerId ? await replaceIdea(tx, breakout, idea, newOwnerId) : idea;
      await writeWording(tx, edited.id, number, wording, admission);
      if (edited.correctedLocale) await tx.update(Idea, { id: edited.id }, { correctedLocale: null });
      if (!newOwnerId) tx.publish(IdeaEditedEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId: idea.id });
      // Supporters cannot see the change of a hidden name. But if the words were ever edited, they need that notice for the new idea.
      if (number > 1 || !breakout.hidesNames) await notifySupporters(tx, admission, edited);
      return Object.assign(edited, { correctedLocale: null });
    });
  }

  /**
   * Clients no longer get the idea, not even in old events. It is possible after the close, and safe to repeat. A topic with its
   * words stays if its own delegation withdraws it, because one delegation must not remove its region's first priority.
   */
  withdraw(viewer: Viewer, ideaId: string): Promise<string> {
    return this.transactions.run(viewer, async (tx) => {
      await lockPlenaryForStaff(tx, viewer, requireId(ideaId));
      const { row: idea, ...access } = await lockPart(tx, viewer, ideaById, ideaId);
      const { breakout, admission } = access;
      if (!mayPreside(admission) && !(await mayEdit(tx, access, idea)))
        refuseViewer("AUTHOR_ONLY", "Only its delegation, the chair or the secretariat may withdraw an idea.");

      if (!idea.withdrawnAt) await withdrawIdea(tx, breakout, idea.id);
      if (idea.delegationId === memberDelegationOf(admission)) return idea.id;
      if (!admission.isSecretariat && (await isInFinalTable(tx, idea.id)))
        refuseViewer(
          "SECRETARIAT_ONLY",
          "The plenary has ended, so only the secretariat may take an idea out of its table.",
        );
      await blankTopicsOf(tx, access, [idea.id]);
      return idea.id;
    });
  }
}

/** Returns whether a plenary that has ended shows the words of an idea. */
async function isInFinalTable(tx: Transaction, ideaId: string): Promise<boolean> {
  const found: unknown[] = await tx.query(
    `SELECT 1 FROM idea_topic t JOIN reported_topic c ON c.topic_id = t.id JOIN priority_report r ON r.id = c.report_id
       JOIN round_table p ON p.id = r.plenary_id
     WHERE t.idea_id = $1 AND t.title <> '' AND r.is_current AND p.state IN ('CLOSED', 'CANCELLED')`,
    [ideaId],
  );
  return found.length > 0;
}

/** What staff withdraw also leaves the plenary's table. */
async function lockPlenaryForStaff(tx: Transaction, viewer: Viewer, ideaId: string): Promise<void> {
  const seen = await findIn(tx, ideaById, ideaId);
  const admission = seen && (await findAdmission(tx, viewer, seen.roundTableId));
  if (!admission || !isStaff(admission) || !(await tx.existsBy(IdeaTopic, { ideaId }))) return;
  await lockWithPlenary(tx, viewer, seen.roundTableId, await findPlenaryId(tx, seen.roundTableId));
}

export async function withdrawIdea(tx: Transaction, breakout: Breakout, ideaId: string): Promise<void> {
  if (breakout.shownIdeaId === ideaId) await show(tx, breakout, {});
  await tx.query("UPDATE idea SET withdrawn_at = clock_timestamp(), topic_id = NULL WHERE id = $1", [ideaId]);
  await forgetTranslations(tx, breakout.roundTableId, [ideaId]);
  tx.publish(IdeaWithdrawnEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId });
}

/** Returns the ids of an idea and of its rows for other delegations, which all have its words. */
export async function idsOfIdea(tx: Transaction, { id, originalId }: Idea): Promise<string[]> {
  const rows = await tx.findBy(Idea, [{ id: originalId ?? id }, { originalId: originalId ?? id }]);
  return rows.map((row) => row.id);
}

type NotCopied = "roundTableId" | "breakoutId" | "answerPartId" | "correctedLocale" | "postedAt" | "withdrawnAt";

/** The audit trail proves the delegation of a row, so another delegation needs a new one. The caller writes its wording. */
async function replaceIdea(tx: Transaction, breakout: Breakout, idea: Idea, delegationId: string): Promise<Idea> {
  const { roundTableId, topicId } = idea;
  const [id, originalId] = [uuidv7(), idea.originalId ?? idea.id];
  (await IdeaAuthors.read(tx, breakout, [delegationId])).requireRoom(delegationId);
  await copyTranslationsTo(tx, { ...idea, agendaItemId: breakout.agendaItemId }, id);
  await withdrawIdea(tx, breakout, idea.id);
  const copy: Omit<Idea, NotCopied> = { id, delegationId, isEnteredByStaff: true, topicId, originalId };
  await insertIdeas(tx, breakout, [copy]);
  await tx.audit(IDEA_ROWS, { id });
  await tx.update(IdeaTopic, { ideaId: idea.id }, { ideaId: id });
  const supports = (await findIn(tx, supportsOf, idea.id))!
    .filter((support) => support.delegationId !== delegationId)
    .map((support) => ({ ideaId: id, delegationId: support.delegationId }));
  await tx.insert(IdeaSupport, supports);
  const keys = keysOf(breakout);
  tx.publish(IdeaPostedEvent, roundTableId, { ...keys, ideaId: id, replacedIdeaId: idea.id });
  if (topicId) tx.publish(IdeaMovedEvent, roundTableId, { ...keys, ideaId: id, topicId });
  const changes = supports.map((support) => ({ ...support, isSupported: true }));
  if (changes.length > 0) tx.publish(IdeaSupportChangedEvent, roundTableId, { ...keys, changes });
  if (breakout.shownIdeaId === idea.id) await show(tx, breakout, { ideaId: id });
  return tx.findOneByOrFail(Idea, { id });
}

/** Finds the result of a change of the delegation that is sent again. */
async function findReplacement(
  tx: Transaction,
  access: BreakoutAccess,
  { id, originalId }: Idea,
  delegationId: string | null,
  wording: Wording,
): Promise<Idea | null> {
  if (delegationId === null) return null;
  const idea = await tx.findOneBy(Idea, { originalId: originalId ?? id, delegationId, withdrawnAt: IsNull() });
  if (!idea || !(await mayCorrect(tx, access, idea))) return null;
  return isSameWording((await findIn(tx, wordingOf, idea.id))!, wording) ? idea : null;
}

async function notifySupporters(tx: Transaction, { participationId }: Admission, idea: Idea): Promise<void> {
  const { id: ideaId, roundTableId, breakoutId } = idea;
  const supporterIds = (await findIn(tx, supportsOf, ideaId))!.map(({ delegationId }) => delegationId);
  const kind = NoticeKind.IDEA_EDITED;
  await notifyDelegations(tx, supporterIds, participationId, { kind, roundTableId, breakoutId, ideaId });
}

const isSameWording = (a: Wording, b: Wording): boolean =>
  a.kind === b.kind && a.body === b.body && a.locale === b.locale;

function requireWording({ kind, body, locale }: Wording): Wording {
  return { kind, body: requireText("body", body, MAX_IDEA_LENGTH), locale };
}

async function mayEdit(tx: Transaction, access: BreakoutAccess, idea: Idea): Promise<boolean> {
  return idea.delegationId === memberDelegationOf(access.admission) || mayCorrect(tx, access, idea);
}

/**
 * Staff may correct what was typed for a delegation, but not the delegation's own words. Those who do not see its name correct
 * only what they have typed themselves, or they could find the name by trying delegations.
 */
async function mayCorrect(tx: Transaction, { admission, breakout }: BreakoutAccess, idea: Idea): Promise<boolean> {
  if (!idea.isEnteredByStaff || !isStaff(admission)) return false;
  const { authorId } = (await findIn(tx, wordingOf, idea.id))!;
  if (authorId === admission.participationId) return true;
  if (breakout.hidesNames && !seesHiddenNames(admission)) return false;
  return !(await tx.existsBy(Delegate, { participationId: authorId, delegationId: idea.delegationId }));
}

async function requireNewOwner(
  tx: Transaction,
  access: BreakoutAccess,
  idea: Idea,
  delegationId: string,
): Promise<void> {
  const { admission, breakout } = access;
  requireStaff(admission, "Changing the delegation of an idea");
  if (!(await mayCorrect(tx, access, idea)))
    refuseViewer("PROPOSER_ONLY", "These are the delegation's own words, so the idea stays its own.");
  (await IdeaAuthors.read(tx, breakout, [delegationId])).requireAuthor(admission, delegationId);
}

async function writeWording(
  tx: Transaction,
  ideaId: string,
  number: number,
  wording: Wording,
  { participationId }: Admission,
): Promise<void> {
  const id = uuidv7();
  await insertWordings(tx, [{ id, ideaId, number, ...wording, authorId: participationId }]);
  await tx.audit(IDEA_WORDING_ROWS, { id });
}
