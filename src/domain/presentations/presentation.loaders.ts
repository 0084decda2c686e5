import type { Reader } from "../../platform/database/database.js";
import { splitKeys } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { AudienceQuestion } from "./audience-question.entity.js";
import { Poll, PollAnswer } from "./poll.entity.js";
import { Presentation, PresentationSpeaker, Slides } from "./presentation.entity.js";

export const presentationById = rowBy(Presentation, "id");
export const presentationOfItem = rowBy(Presentation, "agendaItemId");
export const speakersOf = rowsBy(PresentationSpeaker, "presentationId", { orderBy: "position" });
export const slidesOf = rowsBy(Slides, "presentationId", { orderBy: "locale" });

interface PresentedCounts {
  readonly speakers: number;
  readonly slides: number;
}

/** How many speakers and files of slides the presentations of each round table have. */
export async function presentedCounts(reader: Reader, roundTableIds: readonly string[]): Promise<PresentedCounts[]> {
  const rows: { id: string; speakers: number; slides: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT i.round_table_id AS id,
              sum((SELECT count(*) FROM presentation_speaker WHERE presentation_id = p.id))::int AS speakers,
              sum((SELECT count(*) FROM slides WHERE presentation_id = p.id))::int AS slides
       FROM agenda_item i JOIN presentation p ON p.agenda_item_id = i.id
       WHERE i.round_table_id = ANY($1) GROUP BY i.round_table_id`,
      [roundTableIds],
    ),
  );
  const counts = new Map(rows.map((row) => [row.id, row]));
  return roundTableIds.map((id) => counts.get(id) ?? { speakers: 0, slides: 0 });
}

export const questionById = rowBy(AudienceQuestion, "id");
/** The question of each presentation that the hall screen shows. */
export const shownQuestionOf = rowBy(AudienceQuestion, "presentationId", { where: "is_shown" });
/** The questions of a person in a presentation. A key contains the ids of the participation and of the presentation. */
export const ownQuestions = rowsBy(AudienceQuestion, ["authorId", "presentationId"], { orderBy: "id" });

/**
 * SQL: the number of people who support the question `q`, or one that was merged into it. Authors count once for each of their
 * questions. Otherwise a merger could reveal that a question without a name has the same author as another one.
 */
export const SUPPORT_COUNT = `(SELECT count(DISTINCT CASE s.participation_id WHEN m.author_id THEN m.id ELSE s.participation_id END)::int
  FROM audience_question m JOIN question_support s ON s.question_id = m.id WHERE m.id = q.id OR m.merged_into_id = q.id)`;

export async function supportCounts(reader: Reader, questionIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) =>
    tx.query(`SELECT q.id, ${SUPPORT_COUNT} AS count FROM audience_question q WHERE q.id = ANY($1)`, [questionIds]),
  );
  const counts = new Map(rows.map(({ id, count }) => [id, count]));
  return questionIds.map((id) => counts.get(id) ?? 0);
}

/**
 * The ids of the questions that a person supports. A key contains the ids of the participation and of the presentation.
 * For a merged question, this is the id of the question into which it was merged.
 */
export async function supportedQuestions(reader: Reader, keys: readonly string[]): Promise<string[][]> {
  const rows: { key: string; id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT DISTINCT s.participation_id || ' ' || q.presentation_id AS key, coalesce(q.merged_into_id, q.id) AS id
       FROM question_support s JOIN audience_question q ON q.id = s.question_id
       WHERE s.participation_id = ANY($1) AND q.presentation_id = ANY($2) ORDER BY id`,
      splitKeys(keys),
    ),
  );
  return keys.map((key) => rows.filter((row) => row.key === key).map(({ id }) => id));
}

export const pollById = rowBy(Poll, "id");
export const pollsOf = rowsBy(Poll, "presentationId", { orderBy: "id" });
/** The answer of a person to an open poll. A key contains the ids of the participation and of the poll. */
export const ownAnswer = rowBy(PollAnswer, ["participationId", "pollId"]);

/** The number of answers that each open poll has now. */
export async function answerCounts(reader: Reader, pollIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) =>
    tx.query("SELECT poll_id AS id, count(*)::int AS count FROM poll_answer WHERE poll_id = ANY($1) GROUP BY poll_id", [
      pollIds,
    ]),
  );
  const counts = new Map(rows.map(({ id, count }) => [id, count]));
  return pollIds.map((id) => counts.get(id) ?? 0);
}
