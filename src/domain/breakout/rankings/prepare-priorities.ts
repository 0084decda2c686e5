import type { Transaction } from "../../../event-log/transactions.js";
import { inOneRoundTrip, queryPrepared } from "../../../platform/database/prepared-statements.js";
import { requireDistinct, requireId } from "../../../platform/graphql/input.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import { RATES } from "../../quotas.rules.js";
import { refuseInput, refuseState, refuseViewer } from "../../refusals.js";
import { requireReplaces } from "../../require-seen.js";
import { maySpeakForDelegation } from "../../round-table/admission.policy.js";
import { readPresenceCheck } from "../../round-table/attendance/automatic-check-in.js";
import { lockRates } from "../../round-table/limit-rate.js";
import { ownDelegationIds, type Recorder, type RoomBatch } from "../../round-table/room-queue.js";
import { isEntered, replaceEntries } from "../../spoken-entries/write-entries.js";
import type { Breakout } from "../breakout.entity.js";
import { RankingAnsweredEvent } from "../breakout.events.js";
import { rankingById, topicsWithRemoved } from "../breakout.loaders.js";
import { countedElsewhere, requireNotCounted } from "../counted-elsewhere.js";
import type { IdeaTopic } from "../topics/idea-topic.entity.js";
import { keysOf, lockBreakoutRow, requireOpenBreakout } from "../lock-breakout.js";
import type { Ranking } from "./ranking.entity.js";
import type { NamePrioritiesInput } from "./ranking.inputs.js";
import { currentTopicIds, isDeleted } from "./ranking.rules.js";

export type SentPriorities = Pick<NamePrioritiesInput, "topicIds" | "expectedTopicIds">;

/** Prepares a batch of answers to a ranking. */
export async function preparePriorities(
  tx: Transaction,
  { subjectId: rankingId, roundTable, requests }: RoomBatch<SentPriorities>,
): Promise<Recorder<SentPriorities, Ranking>> {
  const { breakoutId } = (await findIn(tx, rankingById, rankingId))!;
  const breakout = await lockBreakoutRow(tx, breakoutId);
  const ranking = (await findIn(tx, rankingById, rankingId))!; // it may have been closed during the wait
  const topics = (await findIn(tx, topicsWithRemoved, breakoutId))!;
  const countedIds = (await findIn(tx, countedElsewhere, rankingId))!;
  const rates = await lockRates(tx, requests, "ideas", RATES.ideas);
  const delegationIds = ownDelegationIds(requests);
  const [rows, requirePresent] = await inOneRoundTrip([
    queryPrepared<{ delegation_id: string; topic_ids: string[]; is_entered: boolean }>(tx, "read_priorities", READ, [
      rankingId,
      delegationIds,
    ]),
    readPresenceCheck(tx, roundTable.id, delegationIds),
  ]);
  // A delegation that repeats what staff have entered makes it its own answer.
  const stored = new Map(rows.filter((row) => !row.is_entered).map((row) => [row.delegation_id, row.topic_ids]));
  const changed = new Map<string, string[]>();
  return {
    decide({ accountId, admission, item }) {
      if (!maySpeakForDelegation(admission))
        refuseViewer("DELEGATION_OFFICE", "Only the head or an alternate of a member delegation names its priorities.");
      const { delegationId } = admission.seat!;
      const topicIds = item.topicIds.map(requireId).sort();
      const earlier = changed.get(delegationId) ?? stored.get(delegationId);
      if (topicIds.length > 0 && earlier?.join() === topicIds.join()) return ranking;
      requireOpenRanking(breakout, ranking);
      requireNotCounted(countedIds, delegationId);
      requirePriorities(ranking, topics, topicIds);
      const current = earlier ?? rows.find((row) => row.delegation_id === delegationId)?.topic_ids ?? [];
      if (current.join() !== topicIds.join()) requireReplacesPriorities(item, topics, current);
      requirePresent({ delegationId, admission, isHidden: breakout.hidesNames });
      rates.count(admission);

      changed.set(delegationId, topicIds);
      const payload = { ...keysOf(breakout), rankingId, delegationId, topicIds };
      tx.publish(RankingAnsweredEvent, ranking.roundTableId, payload, { by: accountId });
      return ranking;
    },
    async write() {
      if (changed.size === 0) return;
      await rates.write();
      const answers = [...changed].map(([id, topicIds]) => ({ delegation_id: id, topic_ids: topicIds }));
      await queryPrepared(tx, "write_priorities", WRITE, [rankingId, JSON.stringify(answers)]);
      const replaced = rows.filter((row) => row.is_entered && changed.has(row.delegation_id));
      await replaceEntries(
        tx,
        rankingId,
        replaced.map((row) => row.delegation_id),
      );
    },
  };
}

const READ = `
  SELECT delegation_id, topic_ids, ${isEntered("$1", "a.delegation_id")} AS is_entered
  FROM ranking_answer a WHERE ranking_id = $1 AND delegation_id = ANY($2)`;

const WRITE = `
  INSERT INTO ranking_answer (ranking_id, delegation_id, topic_ids)
  SELECT $1, * FROM json_to_recordset($2) AS a(delegation_id uuid, topic_ids uuid[])
  ON CONFLICT (ranking_id, delegation_id) DO UPDATE SET topic_ids = excluded.topic_ids`;

/** Clients show a topic that was merged as the one that it has become, and leave out one that was deleted. */
export function requireReplacesPriorities(
  { expectedTopicIds }: SentPriorities,
  topics: readonly IdeaTopic[],
  current: readonly string[],
): void {
  if (!expectedTopicIds) return;
  const shown = (ids: readonly string[]): string[] => currentTopicIds(topics, ids).sort();
  requireReplaces("expectedTopicIds", shown(expectedTopicIds.map(requireId)), shown(current));
}

export function requireOpenRanking(breakout: Breakout, ranking: Ranking): void {
  if (ranking.result) refuseState("RANKING_CLOSED", "CLOSED", "The ranking is closed.", [ranking]);
  requireOpenBreakout(breakout);
}

/** A topic that was merged a moment ago is accepted. It counts for the topic that it has become. */
export function requirePriorities(ranking: Ranking, topics: readonly IdeaTopic[], ids: readonly string[]): void {
  if (ids.length < 1 || ids.length > ranking.priorityCount)
    refuseInput("VALUE_OUT_OF_RANGE", "topicIds", `Name 1 to ${ranking.priorityCount} topics.`);
  requireDistinct("topicIds", ids, "Name each topic only once.");
  for (const id of ids) {
    if (!topics.some((topic) => topic.id === id))
      refuseInput("VALUE_UNKNOWN", "topicIds", "One of these is not a topic of this breakout.");
    if (isDeleted(topics, id))
      refuseState("TOPIC_REMOVED", "REMOVED", "One of the topics was deleted meanwhile. Choose again.", [{ id }]);
  }
}
