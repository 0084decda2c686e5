import type { EntityManager } from "typeorm";
import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { acquireRoundTableLock } from "../round-table/access.js";
import { presentDelegationIds } from "../round-table/quorum-status.js";
import { countedElsewhereIds } from "./counted-elsewhere.js";
import { chooseIdeas, makeTopics } from "./topics/ideas-as-topics.js";
import { IdeaTopic } from "./topics/idea-topic.entity.js";
import { lockBreakoutRow } from "./lock-breakout.js";
import { PlannedStep } from "./plan.enums.js";
import { closeOpenRanking, DEFAULT_PRIORITIES, MIN_TOPICS, openRankingOf } from "./rankings/ranking.service.js";
import { runTimer, stopTimer } from "./screens.js";

/** What a region gets if it has nothing to rank yet. */
const MORE_SECONDS = 120;

/** Moves the regions of a split from ideas to priorities to a result. It never touches a ballot. */
export class PlanClockService {
  constructor(private readonly transactions: Transactions) {}

  /** Several servers may do this at once: each checks again under the locks. */
  async advanceDue(): Promise<void> {
    const failures: unknown[] = [];
    // A region that cannot go on must not hold back the others.
    for (const due of await this.transactions.read((tx) => findDue(tx, null)))
      await this.transactions.run(null, (tx) => advance(tx, due)).catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw new AggregateError(failures, `${failures.length} regions could not go on`);
  }
}

async function advance(tx: Transaction, { id, roundTableId }: Due): Promise<void> {
  await acquireRoundTableLock(tx, roundTableId, "share");
  const breakout = await lockBreakoutRow(tx, id);
  const [due] = await findDue(tx, id);
  if (!due) return;
  if (breakout.plan!.step === PlannedStep.PRIORITIES) return closeOpenRanking(tx, breakout);
  const ideas = await chooseIdeas(tx, breakout);
  if (ideas.length + (await tx.countBy(IdeaTopic, { breakoutId: id, isRemoved: false })) < MIN_TOPICS)
    return due.isAbandoned ? stopTimer(tx, breakout) : runTimer(tx, breakout, MORE_SECONDS, null);
  await makeTopics(tx, breakout, ideas);
  await openRankingOf(tx, breakout, DEFAULT_PRIORITIES);
}

interface Due {
  readonly id: string;
  readonly roundTableId: string;
  /** A split that nobody ends must not add time, and with it events, for ever. */
  readonly isAbandoned: boolean;
}

function findDue(tx: EntityManager, breakoutId: string | null): Promise<Due[]> {
  return queryPrepared<Due>(tx, "due_plans", DUE, [breakoutId]);
}

/** The open ranking `k` awaits somebody, and all whom it awaits have answered. With nobody awaited, it is null. */
const ALL_HAVE_ANSWERED = `(
  SELECT bool_and(EXISTS (SELECT FROM ranking_answer WHERE ranking_id = k.id AND delegation_id = d.id AND topic_ids <> '{}'))
  FROM delegation d WHERE d.kind = 'MEMBER' AND d.id = ANY(ARRAY(
    SELECT unnest(${presentDelegationIds("k.round_table_id")}) EXCEPT SELECT unnest(${countedElsewhereIds("k.id")}))))`;

/** An answer checks its delegation in. So unless somebody was there before, the first answer would count as all. Ids grow with time. */
const WAS_ATTENDED = `EXISTS (
  SELECT FROM seat s JOIN presence_record p ON p.seat_id = s.id WHERE s.round_table_id = k.round_table_id AND s.ended_at IS NULL
  GROUP BY s.id, p.delegate_id HAVING max(p.number) % 2 = 1 AND bool_and(p.id < k.id))`;

/** Without a timer, somebody has taken the step over. */
const DUE = `
  SELECT b.id, b.round_table_id AS "roundTableId",
    clock_timestamp() > (b.plan ->> 'endsAt')::timestamptz + interval '24 hours' AS "isAbandoned"
  FROM breakout b
  WHERE b.plan IS NOT NULL AND b.id = coalesce($1, b.id) AND b.is_open AND b.timer_ends_at IS NOT NULL
    AND b.plan ->> 'step' IN ('IDEAS', 'PRIORITIES')
    AND (SELECT state FROM round_table WHERE id = b.round_table_id) IN ('SCHEDULED', 'OPEN')
    AND (b.timer_ends_at <= clock_timestamp()
      OR (SELECT ${ALL_HAVE_ANSWERED} AND ${WAS_ATTENDED} FROM ranking k WHERE k.breakout_id = b.id AND k.result IS NULL))
  ORDER BY b.timer_ends_at LIMIT 200`;
