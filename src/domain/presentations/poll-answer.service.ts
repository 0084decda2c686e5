import type { Transaction, Transactions } from "../../event-log/transactions.js";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { requireId, requireText } from "../../platform/graphql/input.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { Viewer } from "../identity/viewer.policy.js";
import { refuseInput } from "../refusals.js";
import { RoomQueue } from "../round-table/room-queue.js";
import { audienceAction } from "./audience-action.js";
import type { CountPublisher } from "./count-publisher.service.js";
import { Poll, type PollAnswer, PollKind, PollState } from "./poll.entity.js";
import type { AnswerPollInput } from "./poll.inputs.js";
import { pollState } from "./poll.service.js";

const MAX_WORDS = 3;

type Answer = Pick<PollAnswer, "choices" | "words">;

/** Records answers to polls. An answer replaces the earlier one of the same person, so a retry has no further effect. */
export class PollAnswerService {
  private readonly queue: RoomQueue<Answer, Poll>;

  constructor(transactions: Transactions, counts: CountPublisher) {
    this.queue = new RoomQueue(
      transactions,
      audienceAction(Poll, checkAnswer, (tx, poll, answers) => {
        counts.wakeAfter(tx);
        return writeAnswers(tx, poll, answers);
      }),
    );
  }

  /** Returns the poll and the recorded answer. */
  async answer(viewer: Viewer, input: AnswerPollInput): Promise<{ readonly poll: Poll; readonly answer: Answer }> {
    const id = requireId(input.pollId);
    const answer = answerOf(input);
    return { poll: await this.queue.run(viewer, id, answer), answer };
  }
}

/** Returns an answer as it is stored. */
export function answerOf({ choices, words }: AnswerPollInput): Answer {
  return { choices: [...new Set(choices ?? [])], words: distinctWords(words ?? []) };
}

/** Returns the words as they are stored, each of them once. */
function distinctWords(words: readonly string[]): string[] {
  if (words.length > MAX_WORDS) refuseInput("VALUE_OUT_OF_RANGE", "words", `Send at most ${MAX_WORDS} words.`);
  const texts = words.map((word) => requireText("words", word.replaceAll(/\s+/g, " "), 30));
  return [...new Map(texts.map((text) => [text.toLowerCase(), text])).values()];
}

function checkAnswer(poll: Poll, { choices, words }: Answer): void {
  if (poll.state === PollState.PREPARED) refuse(new NotFound());
  if (poll.state !== PollState.OPEN) refuse(pollState(poll), [poll]);
  const invalid = (field: string, message: string): never => refuseInput("VALUE_OUT_OF_RANGE", field, message);
  if (poll.kind === PollKind.WORDS) {
    if (words.length === 0 || choices.length > 0) invalid("words", "Send one to three words.");
    return;
  }
  const highest = poll.kind === PollKind.SCALE ? 5 : poll.options.length;
  const most = poll.allowsSeveral ? highest : 1;
  const areValid = choices.every((choice) => choice >= 1 && choice <= highest);
  if (!areValid || choices.length === 0 || choices.length > most || words.length > 0)
    invalid("choices", `Send ${most === 1 ? "one number" : "one or several numbers"} from 1 to ${highest}.`);
}

// The rows are inserted in the order of people, so that two servers cannot block each other. `xmax` is 0 in a new row:
// a changed answer changes no count, and nobody may learn of it.
const WRITE = `
  WITH written AS (
    INSERT INTO poll_answer (poll_id, participation_id, choices, words)
    SELECT $1, participation_id, ARRAY(SELECT jsonb_array_elements_text(choices)::int), ARRAY(SELECT jsonb_array_elements_text(words))
    FROM jsonb_to_recordset($2::jsonb) AS a(participation_id uuid, choices jsonb, words jsonb) ORDER BY participation_id
    ON CONFLICT (poll_id, participation_id) DO UPDATE SET choices = excluded.choices, words = excluded.words
    RETURNING xmax = 0 AS is_new
  )
  INSERT INTO changed_count (id, presentation_id) SELECT gen_random_uuid(), $3 WHERE EXISTS (SELECT FROM written WHERE is_new)`;

async function writeAnswers(
  tx: Transaction,
  { id, presentationId }: Poll,
  answers: ReadonlyMap<string, Answer>,
): Promise<void> {
  const rows = [...answers].map(([participationId, answer]) => ({ participation_id: participationId, ...answer }));
  await queryPrepared(tx, "write_poll_answers", WRITE, [id, JSON.stringify(rows), presentationId]);
}
