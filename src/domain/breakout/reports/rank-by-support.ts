import type { Transaction } from "../../../event-log/transactions.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import { uuidv7 } from "../../../platform/kernel/ids.js";
import { QUOTAS } from "../../quotas.rules.js";
import type { Breakout } from "../breakout.entity.js";
import { RankingClosedEvent } from "../breakout.events.js";
import { topicsOf } from "../breakout.loaders.js";
import { makeTopics, readCandidates } from "../topics/ideas-as-topics.js";
import { keysOf } from "../lock-breakout.js";
import { mostSupported } from "./most-supported.rules.js";
import { type RankedTopic, Ranking } from "../rankings/ranking.entity.js";
import { rankTopics } from "../rankings/ranking.rules.js";
import { DEFAULT_PRIORITIES } from "../rankings/ranking.service.js";

/** Returns the most supported ideas or topics of a locked breakout, and makes topics of the ideas. Nobody has named them, so they count zero. */
export async function rankBySupport(tx: Transaction, breakout: Breakout): Promise<RankedTopic[]> {
  const room = QUOTAS.topicsOfBreakout - (await findIn(tx, topicsOf, breakout.id))!.length;
  // Nobody looks at these before the plenary does, so what staff have taken out of the ranking must stay out.
  const all = await readCandidates(tx, breakout.id, { skipsFreed: true });
  const ungrouped = all.filter(({ topicId }) => topicId === null);
  const possible = [
    ...all.filter(({ topicId }) => topicId !== null),
    ...mostSupported(ungrouped, Math.min(room, DEFAULT_PRIORITIES), breakout.hidesNames),
  ];
  const best = mostSupported(possible, DEFAULT_PRIORITIES, breakout.hidesNames);
  const result: RankedTopic[] = [];
  for (const { ideaId, topicId, support } of best)
    result.push({
      topicId: topicId ?? (await makeTopics(tx, breakout, [ideaId]))[0]!,
      rank: best.findIndex((other) => other.support === support) + 1,
      count: 0,
    });
  return result;
}

/** A report belongs to a ranking. This one is closed from the start, and awaits nobody. The breakout must have no other. */
export async function addUnansweredRanking(tx: Transaction, breakout: Breakout): Promise<Ranking> {
  const { id: breakoutId, roundTableId } = breakout;
  const id = uuidv7();
  const result = rankTopics((await findIn(tx, topicsOf, breakoutId))!, []);
  const counts = { number: 1, priorityCount: DEFAULT_PRIORITIES, expectedAtClose: 0 };
  await tx.insert(Ranking, { id, roundTableId, breakoutId, result, ...counts });
  tx.publish(RankingClosedEvent, roundTableId, {
    ...keysOf(breakout),
    rankingId: id,
    result: result.map(({ topicId, rank, count }) => ({ topicId, rank, count })),
  });
  return tx.findOneByOrFail(Ranking, { id });
}
