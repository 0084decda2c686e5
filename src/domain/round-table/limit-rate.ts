import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { RATE_MINUTES } from "../quotas.rules.js";
import { refuseState } from "../refusals.js";
import type { Admission } from "./admission.policy.js";

/** The keys are stored. */
const KINDS = {
  comments: "comments",
  commentReactions: "reactions to comments",
  drafting: "texts, versions, amendments and sponsorships",
  ideas: "ideas, topics, priorities and changes of them",
  strawPollAnswers: "answers to straw polls",
  positions: "positions",
  paragraphSteps: "steps through the paragraphs of texts",
  floorRequests: "requests for the floor",
} as const;

const COUNT = `
  INSERT INTO rate_counter AS c (round_table_id, actor_id, kind, count, ends_at)
  VALUES ($1, $2, $3, 1, now() + interval '${RATE_MINUTES} minutes')
  ON CONFLICT (round_table_id, actor_id, kind) DO UPDATE SET
    count = CASE WHEN c.ends_at > now() THEN c.count + 1 ELSE 1 END,
    ends_at = CASE WHEN c.ends_at > now() THEN c.ends_at ELSE excluded.ends_at END
  RETURNING count, ceil(extract(epoch FROM ends_at - now()))::int AS seconds`;

/**
 * Counts a mutation for the viewer's delegation, or for the viewer if they have no seat, and refuses it above `rate`. A period
 * begins with its first mutation. A mutation that is refused later does not count, because the count is rolled back with it.
 * The counter stays locked until the commit, so lock the recommendation first.
 */
export async function limitRate(
  tx: EntityManager,
  { roundTableId, seat, participationId }: Admission,
  kind: keyof typeof KINDS,
  rate: number,
): Promise<void> {
  const values = [roundTableId, seat?.delegationId ?? participationId, kind];
  const [row] = await queryPrepared<{ count: number; seconds: number }>(tx, "count_rate", COUNT, values);
  if (row!.count <= rate) return;
  refuseState(
    "TOO_FREQUENT",
    "FULL",
    `${seat ? "A delegation" : "A person"} can send ${rate} ${KINDS[kind]} in ${RATE_MINUTES} minutes. Try again in ${row!.seconds} seconds.`,
  );
}
