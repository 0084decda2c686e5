import type { EntityManager } from "typeorm";
import { countWords } from "./count-words.js";
import { type Poll, PollAnswer, PollKind, type StoredPollResult } from "./poll.entity.js";

/**
 * With fewer answers, the results are never shown, because in a small group they reveal what single people answered. The rule
 * looks only at the number of answers: if it looked at the answers, hiding the results would reveal something about them.
 */
export const MIN_ANSWERS = 5;

// Counts each person once for each option. Options without answers are part of the result.
const COUNT_CHOICES = `
  SELECT count(a.poll_id)::int AS count
  FROM generate_series(1, $2::int) number LEFT JOIN poll_answer a ON a.poll_id = $1 AND number = ANY(a.choices)
  GROUP BY number ORDER BY number`;

/** Counts the answers to a locked poll. `results` is null if there are too few answers. */
export async function countAnswers(tx: EntityManager, poll: Poll): Promise<Pick<Poll, "answerCount" | "results">> {
  const answerCount = await tx.countBy(PollAnswer, { pollId: poll.id });
  return { answerCount, results: answerCount < MIN_ANSWERS ? null : await resultsOf(tx, poll) };
}

async function resultsOf(tx: EntityManager, { id, kind, options }: Poll): Promise<StoredPollResult[]> {
  if (kind === PollKind.WORDS)
    return countWords((await tx.findBy(PollAnswer, { pollId: id })).map(({ words }) => words));
  const labels = kind === PollKind.SCALE ? ["1", "2", "3", "4", "5"] : options;
  const rows: { count: number }[] = await tx.query(COUNT_CHOICES, [id, labels.length]);
  return labels.map((label, index) => ({ label, count: rows[index]!.count }));
}
