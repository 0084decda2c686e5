import type { Transaction } from "../../../event-log/transactions.js";
import { optionalId, requireId } from "../../../platform/graphql/input.js";
import { findIn } from "../../../platform/graphql/row-loaders.js";
import type { Viewer } from "../../identity/viewer.policy.js";
import { requireActingDelegation } from "../../round-table/acting-delegation.js";
import { readPresenceCheck } from "../../round-table/attendance/automatic-check-in.js";
import { recordAlone } from "../../round-table/room-queue.js";
import { SpokenEntryKind } from "../../spoken-entries/spoken-entry.entity.js";
import { addEntry, requireEntry, takeBackEntry } from "../../spoken-entries/write-entries.js";
import { RankingAnsweredEvent } from "../breakout.events.js";
import { rankingById, topicsWithRemoved } from "../breakout.loaders.js";
import { countedElsewhere, requireNotCounted } from "../counted-elsewhere.js";
import { keysOf, lockPart } from "../lock-breakout.js";
import {
  preparePriorities,
  requireOpenRanking,
  requirePriorities,
  requireReplacesPriorities,
} from "./prepare-priorities.js";
import type { Ranking } from "./ranking.entity.js";
import { RankingAnswer } from "./ranking.entity.js";
import type { NamePrioritiesInput } from "./ranking.inputs.js";

/** Enters, corrects or takes back the priorities that a delegation has named aloud. */
export async function enterPriorities(tx: Transaction, viewer: Viewer, input: NamePrioritiesInput): Promise<Ranking> {
  const { row: ranking, breakout, admission, roundTable } = await lockPart(tx, viewer, rankingById, input.rankingId);
  const rankingId = ranking.id;
  const named = optionalId(input.onBehalfOfId);
  const { delegationId, isByStaff } = await requireActingDelegation(tx, admission, named, "name priorities");
  const request = { accountId: viewer.accountId, admission, item: input };
  if (!isByStaff) return recordAlone(tx, preparePriorities, { subjectId: rankingId, roundTable }, request);

  const key = { subjectId: rankingId, delegationId };
  const topicIds = input.topicIds.map(requireId).sort();
  const earlier = (await tx.findOneBy(RankingAnswer, { rankingId, delegationId }))?.topicIds ?? [];
  const entry = earlier.length > 0 ? await requireEntry(tx, key) : null;
  // Only the person who entered an answer may learn that this is the same one.
  const isKnown = !entry || entry.enteredById === admission.participationId;
  if (isKnown && earlier.join() === topicIds.join()) return ranking;
  requireOpenRanking(breakout, ranking);
  const topics = (await findIn(tx, topicsWithRemoved, breakout.id))!;
  if (isKnown) requireReplacesPriorities(input, topics, earlier);

  if (entry && topicIds.length === 0) {
    await tx.delete(RankingAnswer, { rankingId, delegationId });
    await takeBackEntry(tx, entry);
  } else {
    requireNotCounted((await findIn(tx, countedElsewhere, rankingId))!, delegationId);
    requirePriorities(ranking, topics, topicIds);
    const requirePresent = await readPresenceCheck(tx, roundTable.id, [delegationId]);
    requirePresent({ delegationId, admission, isHidden: breakout.hidesNames });
    await tx.upsert(RankingAnswer, { rankingId, delegationId, topicIds }, ["rankingId", "delegationId"]);
    await addEntry(tx, admission, SpokenEntryKind.PRIORITIES, key);
  }
  tx.publish(RankingAnsweredEvent, roundTable.id, { ...keysOf(breakout), rankingId, delegationId, topicIds });
  return ranking;
}
