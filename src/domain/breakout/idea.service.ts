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
import { QUOTAS, RATES } from "../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer, requireRoom } from "../refusals.js";
import { type Admission, mayPreside } from "../round-table/admission.policy.js";
import { requireNotOver } from "../round-table/access.js";
import { limitRate } from "../round-table/limit-rate.js";
import { IDEA_ROWS, IDEA_WORDING_ROWS } from "./breakout.audit.js";
import type { Breakout } from "./breakout.entity.js";
import { IdeaEditedEvent, IdeaPostedEvent, IdeaWithdrawnEvent } from "./breakout.events.js";
import { shownIdeaById, wordingOf } from "./breakout.loaders.js";
import { isStaff, memberDelegationOf, requireStaff } from "./breakout.policy.js";
import { Idea, type IdeaWording } from "./idea.entity.js";
import type { EditIdeaInput, PostIdeaInput } from "./idea.inputs.js";
import { keysOf, lockBreakout, lockPart, requireOpenBreakout } from "./lock-breakout.js";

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
      const { breakout, roundTable, admission } = await lockBreakout(tx, viewer, input.breakoutId);
      const id = uuidv7();
      const values = { breakoutId: breakout.id, ...wording, forId, answerPartId };
      const earlierId = await claimIdempotencyKey(tx, viewer, "postIdea", key, values, id);
      if (earlierId) return (await findIn(tx, shownIdeaById, earlierId)) ?? refuse(new NotFound()); // withdrawn since
      const ownId = memberDelegationOf(admission);
      const delegationId = await requireAuthor(tx, admission, forId ?? ownId);
      requireOpenBreakout(breakout);
      requireNotOver(roundTable);
      requireNamesAsShown(breakout, input.namesHidden);
      if (answerPartId) await requireOwnAnswer(tx, answerPartId, delegationId === ownId ? ownId : null);
      await takeRoom(tx, breakout, delegationId);
      await limitRate(tx, admission, "ideas", RATES.ideas);

      const [row] = await queryPrepared<object>(
        tx,
        "insert_idea",
        `INSERT INTO idea (id, round_table_id, breakout_id, delegation_id, is_entered_by_staff, answer_part_id)
         VALUES ($1, $2, $3, $4, $5, $6) RETURNING ${columnsOf(tx, Idea, "idea")}`,
        [id, breakout.roundTableId, breakout.id, delegationId, delegationId !== ownId, answerPartId],
      );
      await tx.audit(IDEA_ROWS, { id });
      await writeWording(tx, id, 1, wording, admission);
      tx.publish(IdeaPostedEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId: id });
      return toEntity(tx, Idea, row!);
    });
  }

  /** The idea keeps its topic and its support. Safe to repeat. */
  edit(viewer: Viewer, input: EditIdeaInput): Promise<Idea> {
    const wording = requireWording(input);
    return this.transactions.run(viewer, async (tx) => {
      const { row: idea, breakout, roundTable, admission } = await lockPart(tx, viewer, shownIdeaById, input.ideaId);
      if (!(await mayEdit(tx, admission, idea)))
        refuseViewer("PROPOSER_ONLY", "Only its delegation may change an idea.");
      const { kind, body, locale, number } = (await findIn(tx, wordingOf, idea.id))!;
      if (kind === wording.kind && body === wording.body && locale === wording.locale) return idea;
      requireOpenBreakout(breakout);
      requireNotOver(roundTable);
      await limitRate(tx, admission, "ideas", RATES.ideas);

      await writeWording(tx, idea.id, number + 1, wording, admission);
      tx.publish(IdeaEditedEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId: idea.id });
      return idea;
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
  await tx.query("UPDATE idea SET withdrawn_at = clock_timestamp(), topic_id = NULL WHERE id = $1", [ideaId]);
  tx.publish(IdeaWithdrawnEvent, breakout.roundTableId, { ...keysOf(breakout), ideaId });
}

function requireWording({ kind, body, locale }: Wording): Wording {
  return { kind, body: requireText("body", body, MAX_BODY_LENGTH), locale };
}

/** Staff may correct what they have typed for a delegation, but not the delegation's own words. */
async function mayEdit(tx: Transaction, admission: Admission, idea: Idea): Promise<boolean> {
  if (idea.delegationId === memberDelegationOf(admission)) return true;
  if (!idea.isEnteredByStaff || !isStaff(admission)) return false;
  const { authorId } = (await findIn(tx, wordingOf, idea.id))!;
  return !(await tx.existsBy(Delegate, { participationId: authorId, delegationId: idea.delegationId }));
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

/** Counts a new idea. Withdrawn ideas count, too. */
async function takeRoom(tx: Transaction, breakout: Breakout, delegationId: string): Promise<void> {
  const [row] = await queryPrepared<{ count: number }>(
    tx,
    "count_new_idea",
    `UPDATE breakout SET posted_count = posted_count + 1 WHERE id = $1
     RETURNING (SELECT count(*)::int FROM idea WHERE breakout_id = $1 AND delegation_id = $2) AS count`,
    [breakout.id, delegationId],
  );
  requireRoom("QUOTA_REACHED", row!.count, QUOTAS.ideasOfDelegation, "A delegation can post {quota} ideas on an item.");
  requireRoom("QUOTA_REACHED", breakout.postedCount, QUOTAS.ideasOfBreakout, "An item can have {quota} ideas.");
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
