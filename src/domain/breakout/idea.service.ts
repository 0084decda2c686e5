import { IsNull } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { columnsOf, queryPrepared, toEntity } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireIdempotencyKey, requireText } from "../../platform/graphql/input.js";
import { findIn, rowBy } from "../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../platform/kernel/ids.js";
import { refuse } from "../../platform/kernel/refusal.js";
import { Delegate } from "../conference/delegations/delegate.entity.js";
import { answerById, partById } from "../consultation/consultation.loaders.js";
import { claimIdempotencyKey } from "../identity/idempotency.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { NoticeKind } from "../notices/notice.entity.js";
import { notifyDelegations } from "../notices/notify-about-corrections.js";
import { QUOTAS, RATES } from "../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer, requireRoom } from "../refusals.js";
import { type Admission, mayPreside } from "../round-table/admission.policy.js";
import { lockRoundTable, requireNotOver } from "../round-table/access.js";
import { limitRate } from "../round-table/limit-rate.js";
import { copyTranslationsTo, forgetTranslations } from "../translation/stored-translations.js";
import { IDEA_ROWS, IDEA_WORDING_ROWS } from "./breakout.audit.js";
import type { Breakout } from "./breakout.entity.js";
import {
  IdeaEditedEvent,
  IdeaMovedEvent,
  IdeaPostedEvent,
  IdeaSupportChangedEvent,
  IdeaWithdrawnEvent,
} from "./breakout.events.js";
import { breakoutById, shownIdeaById, supportsOf, wordingOf } from "./breakout.loaders.js";
import { isStaff, memberDelegationOf, requireStaff } from "./breakout.policy.js";
import { Idea, IdeaSupport, type IdeaWording } from "./idea.entity.js";
import type { EditIdeaInput, PostIdeaInput } from "./idea.inputs.js";
import { keysOf, lockBreakoutRow, lockPart, requireOpenBreakout } from "./lock-breakout.js";
import { show } from "./screens.js";

const MAX_BODY_LENGTH = 500;

type Wording = Pick<IdeaWording, "kind" | "body" | "locale">;

/** Also finds ideas that are withdrawn. */
const ideaById = rowBy(Idea, "id");

/** Posts, edits and withdraws ideas. */
export class IdeaService {
  constructor(private readonly transactions: Transactions) {}

  /** Returns the earlier idea if this is a retry with the same idempotency key. */
  post(viewer: Viewer, input: PostIdeaInput): Promise<Idea> {
    const key = requireIdempotencyKey(input.idempotencyKey);
    const wording = requireWording(input);
    const forId = input.delegationId == null ? null : requireId(input.delegationId);
    const answerPartId = input.answerPartId == null ? null : requireId(input.answerPartId);
    return this.transactions.run(viewer, async (tx) => {
      const seen = (await findIn(tx, breakoutById, requireId(input.breakoutId))) ?? refuse(new NotFound());
      const { roundTable, admission } = await lockRoundTable(tx, viewer, seen.roundTableId);
      const id = uuidv7();
      const values = { breakoutId: seen.id, ...wording, forId, answerPartId };
      const earlierId = await claimIdempotencyKey(tx, viewer, "postIdea", key, values, id);
      if (earlierId) return (await findIn(tx, shownIdeaById, earlierId)) ?? refuse(new NotFound()); // withdrawn since
      const ownId = memberDelegationOf(admission);
      const delegationId = await requireAuthor(tx, admission, forId ?? ownId);
      // As late as possible, because the ideas of a room follow each other from here on.
      const breakout = await lockBreakoutRow(tx, seen.id);
      requireOpenBreakout(breakout);
      requireNotOver(roundTable);
      requireNamesAsShown(breakout, input.namesHidden);
      if (answerPartId) await requireOwnAnswer(tx, answerPartId, delegationId === ownId ? ownId : null);

      const idea = await insertIdea(tx, breakout, {
        id,
        delegationId,
        isEnteredByStaff: delegationId !== ownId,
        answerPartId,
      });
      await limitRate(tx, admission, "ideas", RATES.ideas);
      await tx.audit(IDEA_ROWS, { id });
      await writeWording(tx, id, 1, wording, admission);
      tx.publish(IdeaPostedEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId: id });
      return idea;
    });
  }

  /** The idea keeps its topic and its support, and its supporters are told. Safe to repeat. */
  edit(viewer: Viewer, input: EditIdeaInput): Promise<Idea> {
    const wording = requireWording(input);
    const forId = input.delegationId == null ? null : requireId(input.delegationId);
    return this.transactions.run(viewer, async (tx) => {
      const { row: idea, ...access } = await lockPart(tx, viewer, ideaById, input.ideaId);
      const { breakout, roundTable, admission } = access;
      if (idea.withdrawnAt)
        return (await findReplacement(tx, admission, idea, forId, wording)) ?? refuse(new NotFound());
      if (!(await mayEdit(tx, admission, idea)))
        refuseViewer("PROPOSER_ONLY", "Only its delegation may change an idea.");
      const before = (await findIn(tx, wordingOf, idea.id))!;
      const isReworded = !isSameWording(before, wording);
      const newOwnerId = forId === idea.delegationId ? null : forId;
      if (!isReworded && !newOwnerId) return idea;
      if (newOwnerId) await requireNewOwner(tx, admission, idea, newOwnerId);
      requireOpenBreakout(breakout);
      requireNotOver(roundTable);
      await limitRate(tx, admission, "ideas", RATES.ideas);

      const number = before.number + (isReworded ? 1 : 0);
      const edited = newOwnerId ? await replaceIdea(tx, breakout, idea, newOwnerId) : idea;
      await writeWording(tx, edited.id, number, wording, admission);
      if (!newOwnerId) tx.publish(IdeaEditedEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId: idea.id });
      // Supporters cannot see the change of a hidden name. But if the words were ever edited, they need that notice for the new idea.
      if (number > 1 || !breakout.hidesNames) await notifySupporters(tx, admission, edited);
      return edited;
    });
  }

  /** Clients no longer get the idea, not even in old events. It is possible after the close, and safe to repeat. */
  withdraw(viewer: Viewer, ideaId: string): Promise<string> {
    return this.transactions.run(viewer, async (tx) => {
      const { row: idea, breakout, admission } = await lockPart(tx, viewer, ideaById, ideaId);
      if (!mayPreside(admission) && !(await mayEdit(tx, admission, idea)))
        refuseViewer("AUTHOR_ONLY", "Only its delegation, the chair or the secretariat may withdraw an idea.");
      if (idea.withdrawnAt) return idea.id;

      await withdrawIdea(tx, breakout, idea.id);
      return idea.id;
    });
  }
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

/** The audit trail proves the delegation of a row, so another delegation needs a new one. The caller writes its wording. */
async function replaceIdea(tx: Transaction, breakout: Breakout, idea: Idea, delegationId: string): Promise<Idea> {
  const { roundTableId, topicId } = idea;
  const [id, originalId] = [uuidv7(), idea.originalId ?? idea.id];
  await copyTranslationsTo(tx, { ...idea, agendaItemId: breakout.agendaItemId }, id);
  await withdrawIdea(tx, breakout, idea.id);
  await insertIdea(tx, breakout, { id, delegationId, isEnteredByStaff: true, topicId, originalId });
  await tx.audit(IDEA_ROWS, { id });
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

/** Finds the result of a change of the delegation that is sent again. Only for staff, or others could guess a hidden name. */
async function findReplacement(
  tx: Transaction,
  admission: Admission,
  { id, originalId }: Idea,
  delegationId: string | null,
  wording: Wording,
): Promise<Idea | null> {
  if (delegationId === null || !isStaff(admission)) return null;
  const idea = await tx.findOneBy(Idea, { originalId: originalId ?? id, delegationId, withdrawnAt: IsNull() });
  return idea && isSameWording((await findIn(tx, wordingOf, idea.id))!, wording) ? idea : null;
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
  return { kind, body: requireText("body", body, MAX_BODY_LENGTH), locale };
}

async function mayEdit(tx: Transaction, admission: Admission, idea: Idea): Promise<boolean> {
  return idea.delegationId === memberDelegationOf(admission) || mayCorrect(tx, admission, idea);
}

/** Staff may correct what they have typed for a delegation, but not the delegation's own words. */
async function mayCorrect(tx: Transaction, admission: Admission, idea: Idea): Promise<boolean> {
  if (!idea.isEnteredByStaff || !isStaff(admission)) return false;
  const { authorId } = (await findIn(tx, wordingOf, idea.id))!;
  if (authorId === admission.participationId) return true;
  return !(await tx.existsBy(Delegate, { participationId: authorId, delegationId: idea.delegationId }));
}

async function requireNewOwner(tx: Transaction, admission: Admission, idea: Idea, delegationId: string): Promise<void> {
  requireStaff(admission, "Changing the delegation of an idea");
  if (!(await mayCorrect(tx, admission, idea)))
    refuseViewer("PROPOSER_ONLY", "These are the delegation's own words, so the idea stays its own.");
  await requireAuthor(tx, admission, delegationId);
}

/** Returns the delegation if the viewer may post for it. */
async function requireAuthor(tx: Transaction, admission: Admission, delegationId: string | null): Promise<string> {
  if (delegationId === null)
    return isStaff(admission)
      ? refuseInput("VALUE_MISSING", "delegationId", "Name the delegation that said this.")
      : refuseViewer("DELEGATIONS_ONLY", "Only member delegations with a seat at this round table can post ideas.");
  if (delegationId === memberDelegationOf(admission)) return delegationId;
  requireStaff(admission, "Entering an idea for another delegation");
  const seats: unknown[] = await tx.query(
    `SELECT FROM seat s JOIN delegation d ON d.id = s.delegation_id
     WHERE s.round_table_id = $1 AND d.id = $2 AND s.ended_at IS NULL AND d.kind = 'MEMBER'`,
    [admission.roundTableId, delegationId],
  );
  if (seats.length === 0)
    refuseInput("VALUE_UNKNOWN", "delegationId", "This is not a member delegation with a seat at this round table.");
  return delegationId;
}

/** Nobody's name may appear because the chair changed the setting while they were typing. */
function requireNamesAsShown(breakout: Breakout, namesHidden: boolean | null | undefined): void {
  if (namesHidden == null || namesHidden === breakout.hidesNames) return;
  const state = breakout.hidesNames ? "hidden" : "shown";
  const message = `Names are ${state} now. Send the idea again if you still want to post it.`;
  refuseState("NAMES_SETTING_CHANGED", state.toUpperCase(), message, [breakout]);
}

async function requireOwnAnswer(tx: Transaction, partId: string, ownId: string | null): Promise<void> {
  const part = await findIn(tx, partById, partId);
  const answer = part && (await findIn(tx, answerById, part.answerId));
  if (answer?.delegationId !== ownId)
    refuseInput("VALUE_UNKNOWN", "answerPartId", "This is not a part of an answer of your delegation.");
}

/** Refuses if a quota is reached. Withdrawn ideas count, too. */
async function insertIdea(
  tx: Transaction,
  breakout: Breakout,
  idea: Pick<Idea, "id" | "delegationId" | "isEnteredByStaff"> &
    Partial<Pick<Idea, "answerPartId" | "topicId" | "originalId">>,
): Promise<Idea> {
  const { id, delegationId, isEnteredByStaff, answerPartId, topicId, originalId } = idea;
  const [row] = await queryPrepared<{ earlier_count: number }>(
    tx,
    "insert_idea",
    `WITH counted AS (UPDATE breakout SET posted_count = posted_count + 1 WHERE id = $3)
     INSERT INTO idea (id, round_table_id, breakout_id, delegation_id, is_entered_by_staff, answer_part_id, topic_id, original_id)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
     RETURNING ${columnsOf(tx, Idea, "idea")},
       (SELECT count(*)::int FROM idea WHERE breakout_id = $3 AND delegation_id = $4) AS earlier_count`,
    [id, breakout.roundTableId, breakout.id, delegationId, isEnteredByStaff, answerPartId, topicId, originalId],
  );
  requireRoom(
    "QUOTA_REACHED",
    row!.earlier_count,
    QUOTAS.ideasOfDelegation,
    "A delegation can post {quota} ideas on an item.",
  );
  requireRoom("QUOTA_REACHED", breakout.postedCount, QUOTAS.ideasOfBreakout, "An item can have {quota} ideas.");
  return toEntity(tx, Idea, row!);
}

async function writeWording(
  tx: Transaction,
  ideaId: string,
  number: number,
  { kind, body, locale }: Wording,
  { participationId }: Admission,
): Promise<void> {
  const id = uuidv7();
  await queryPrepared(
    tx,
    "insert_idea_wording",
    "INSERT INTO idea_wording (id, idea_id, number, kind, body, locale, author_id) VALUES ($1, $2, $3, $4, $5, $6, $7)",
    [id, ideaId, number, kind, body, locale, participationId],
  );
  await tx.audit(IDEA_WORDING_ROWS, { id });
}
