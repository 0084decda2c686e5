import { In } from "typeorm";
import type { Transaction, Transactions } from "../../../event-log/transactions.js";
import { requireId } from "../../../platform/graphql/input.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { NoticeKind } from "../../notices/notice.entity.js";
import { notifyDelegations } from "../../notices/notify-about-corrections.js";
import { RATES } from "../../quotas.rules.js";
import { refuseInput, refuseState } from "../../refusals.js";
import { requireChair } from "../../round-table/access.js";
import { withCheckIn } from "../../round-table/attendance/automatic-check-in.js";
import { limitRate } from "../../round-table/limit-rate.js";
import { RoomQueue } from "../../round-table/room-queue.js";
import { replaceEntries } from "../../spoken-entries/write-entries.js";
import { announceAfterResult } from "./announce-counted.js";
import type { Breakout } from "../breakout.entity.js";
import { RankingAnsweredEvent, RankingClosedEvent, RankingOpenedEvent } from "../breakout.events.js";
import { expectedCounts, latestRankingOf, rankingById, topicsWithRemoved } from "../breakout.loaders.js";
import { enterPriorities } from "./enter-priorities.js";
import { IdeaTopic } from "../topics/idea-topic.entity.js";
import { chooseIdeas, makeTopics } from "../topics/ideas-as-topics.js";
import { type BreakoutAccess, keysOf, lockBreakout, lockPart, requireOpenBreakout } from "../lock-breakout.js";
import { beginStep } from "../plan-steps.js";
import { PlannedStep } from "../plan.enums.js";
import { preparePriorities, type SentPriorities } from "./prepare-priorities.js";
import { Ranking, RankingAnswer } from "./ranking.entity.js";
import type { NamePrioritiesInput, OpenRankingInput } from "./ranking.inputs.js";
import { currentTopicIds, rankTopics } from "./ranking.rules.js";
import { clearScreens } from "../screens.js";

export const DEFAULT_PRIORITIES = 3;
const MAX_PRIORITIES = 10;
export const MIN_TOPICS = 2;

/** Asks the delegations for their priorities, and counts them. */
export class RankingService {
  private readonly answers: RoomQueue<SentPriorities, Ranking>;

  constructor(private readonly transactions: Transactions) {
    this.answers = new RoomQueue(transactions, { subject: Ranking, prepare: preparePriorities });
  }

  open(viewer: Viewer, input: OpenRankingInput): Promise<Ranking> {
    const priorityCount = input.priorityCount ?? DEFAULT_PRIORITIES;
    const { includesIdeas } = input;
    return this.transactions.run(viewer, async (tx) => {
      const { breakout, admission } = await lockBreakout(tx, viewer, input.breakoutId);
      const breakoutId = breakout.id;
      requireChair(admission, "Asking for priorities");
      if (priorityCount < 1 || priorityCount > MAX_PRIORITIES)
        refuseInput("VALUE_OUT_OF_RANGE", "priorityCount", `Delegations can name 1 to ${MAX_PRIORITIES} priorities.`);
      requireOpenBreakout(breakout);
      const latest = await findIn(tx, latestRankingOf, breakoutId);
      if (latest && !latest.result) refuseState("RANKING_OPEN", "OPEN", "A ranking is open already.", [latest]);
      const ideaIds = includesIdeas ? await chooseIdeas(tx, breakout) : [];
      if (ideaIds.length + (await tx.countBy(IdeaTopic, { breakoutId, isRemoved: false })) < MIN_TOPICS) {
        const remedy = includesIdeas ? "Wait for more ideas." : "Send `includesIdeas`, or group the ideas first.";
        refuseState("TOO_FEW_TOPICS", "EMPTY", `A ranking needs at least two topics. ${remedy}`);
      }
      await limitRate(tx, admission, "ideas", RATES.ideas);

      await makeTopics(tx, breakout, ideaIds);
      const id = uuidv7();
      await openRankingOf(tx, breakout, priorityCount, id);
      return tx.findOneByOrFail(Ranking, { id });
    });
  }

  /** Replaces the earlier answer of the delegation. Safe to repeat. */
  answer(viewer: Viewer, input: NamePrioritiesInput): Promise<Ranking> {
    return withCheckIn(this.transactions, viewer, () =>
      input.onBehalfOfId == null
        ? this.answers.run(viewer, requireId(input.rankingId), input)
        : this.transactions.run(viewer, (tx) => enterPriorities(tx, viewer, input)),
    );
  }

  /** Safe to repeat. */
  close(viewer: Viewer, rankingId: string): Promise<Ranking> {
    return this.transactions.run(viewer, async (tx) => {
      const { row: ranking, breakout, admission } = await lockPart(tx, viewer, rankingById, rankingId);
      requireChair(admission, "Closing a ranking");
      if (ranking.result) return ranking;
      await closeOpenRanking(tx, breakout);
      return tx.findOneByOrFail(Ranking, { id: ranking.id });
    });
  }
}

/** The breakout must be locked and open, and have no open ranking. */
export async function openRankingOf(
  tx: Transaction,
  breakout: Breakout,
  priorityCount: number,
  id: string = uuidv7(),
): Promise<void> {
  const { id: breakoutId, roundTableId } = breakout;
  const number = ((await findIn(tx, latestRankingOf, breakoutId))?.number ?? 0) + 1;
  await clearScreens(tx, breakout);
  await tx.insert(Ranking, { id, roundTableId, breakoutId, number, priorityCount });
  tx.publish(RankingOpenedEvent, roundTableId, { ...keysOf(breakout), rankingId: id, priorityCount });
  await beginStep(tx, breakout, PlannedStep.PRIORITIES);
}

/** Closes the open ranking of a locked breakout, if it has one, and stores the result. */
export async function closeOpenRanking(tx: Transaction, breakout: Breakout): Promise<void> {
  const ranking = await findIn(tx, latestRankingOf, breakout.id);
  if (!ranking || ranking.result) return;
  const { id } = ranking;
  const answers = await tx.findBy(RankingAnswer, { rankingId: id });
  const result = rankTopics(
    (await findIn(tx, topicsWithRemoved, breakout.id))!,
    answers.map(({ topicIds }) => topicIds),
  );
  await clearScreens(tx, breakout);
  await tx.update(Ranking, { id }, { result, expectedAtClose: await findIn(tx, expectedCounts, id) });
  tx.publish(RankingClosedEvent, breakout.roundTableId, {
    ...keysOf(breakout),
    rankingId: id,
    result: result.map(({ topicId, rank, count }) => ({ topicId, rank, count })),
  });
  await beginStep(tx, breakout, PlannedStep.TEXT);
  await announceAfterResult(tx, breakout);
}

/**
 * Tells the delegations that have named a topic in the open ranking, and awaits again those that have named no other. Must be
 * called before the topic is deleted.
 */
export async function removePriority(
  tx: Transaction,
  { breakout, admission }: BreakoutAccess,
  topicId: string,
): Promise<void> {
  const ranking = await findIn(tx, latestRankingOf, breakout.id);
  if (!ranking || ranking.result) return;
  const topics = (await findIn(tx, topicsWithRemoved, breakout.id))!;
  const [concerned, awaited]: [string[], string[]] = [[], []];
  for (const { delegationId, topicIds } of await tx.findBy(RankingAnswer, { rankingId: ranking.id })) {
    const named = currentTopicIds(topics, topicIds);
    if (!named.includes(topicId)) continue;
    concerned.push(delegationId);
    if (named.length === 1) awaited.push(delegationId);
  }
  await tx.update(RankingAnswer, { rankingId: ranking.id, delegationId: In(awaited) }, { topicIds: [] });
  await replaceEntries(tx, ranking.id, awaited);
  await notifyDelegations(tx, concerned, admission.participationId, {
    kind: NoticeKind.PRIORITY_REMOVED,
    roundTableId: breakout.roundTableId,
    breakoutId: breakout.id,
  });
}

/** Deletes the answers of delegations to the open rankings of a round table, which must be locked for writing. */
export async function withdrawOpenPriorities(
  tx: Transaction,
  roundTableId: string,
  delegationIds: readonly string[],
): Promise<void> {
  const deleted: { rankingId: string; delegationId: string; breakoutId: string; agendaItemId: string }[] =
    await tx.query(
      `WITH deleted AS (
       DELETE FROM ranking_answer a USING ranking r JOIN breakout b ON b.id = r.breakout_id
       WHERE a.delegation_id = ANY($2) AND r.id = a.ranking_id AND r.round_table_id = $1 AND r.result IS NULL
       RETURNING r.id AS "rankingId", a.delegation_id AS "delegationId", b.id AS "breakoutId", b.agenda_item_id AS "agendaItemId")
     SELECT * FROM deleted ORDER BY 1, 2`,
      [roundTableId, delegationIds],
    );
  for (const [rankingId, answers] of Map.groupBy(deleted, (answer) => answer.rankingId))
    await replaceEntries(
      tx,
      rankingId,
      answers.map(({ delegationId }) => delegationId),
    );
  for (const answer of deleted) tx.publish(RankingAnsweredEvent, roundTableId, { ...answer, topicIds: [] });
}
