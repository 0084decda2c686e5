import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import { type ConsultationQuestion, ConsultationQuestionKind } from "./consultation.entity.js";
import { BUREAUS } from "./record-bureaus.js";
import type { RegionAnswers } from "./tally.rules.js";

/**
 * The answers to a closed consultation in numbers, by region. They never change, because the answers are fixed then, and
 * `recordBureaus()` keeps the bureaus and their regions. Only the secretariat may see them as they are.
 */
export class AnswerCounts {
  constructor(
    private readonly regions: readonly RegionRow[],
    private readonly choices: readonly ChoiceRow[],
    private readonly mentions: readonly MentionRow[],
  ) {}

  /** Who has submitted an answer. */
  ofAll(): RegionAnswers[] {
    return this.regions.map(({ regionId, bureaus, answers }) => ({ regionId, bureaus, answers, choices: [] }));
  }

  ofQuestion({ number, kind, options }: ConsultationQuestion): RegionAnswers[] {
    const length = kind === ConsultationQuestionKind.SCALE ? 5 : options.length;
    const ofQuestion = this.choices.filter(({ questionNumber }) => questionNumber === number);
    return this.ofAll().map((region) => {
      const rows = ofQuestion.filter(({ regionId }) => regionId === region.regionId);
      return {
        ...region,
        answers: rows.reduce((sum, { count }) => sum + count, 0),
        choices: Array.from({ length }, (_, index) => rows.find(({ option }) => option === index + 1)?.count ?? 0),
      };
    });
  }

  ofTheme(id: string): RegionAnswers[] {
    const rows = this.mentions.filter(({ themeId }) => themeId === id);
    return this.ofAll().map((region) => ({
      ...region,
      choices: [rows.find(({ regionId }) => regionId === region.regionId)?.count ?? 0],
    }));
  }
}

export function answerCountsOf(reader: Reader, ids: readonly string[]): Promise<AnswerCounts[]> {
  return reader.read((tx) => countAnswers(tx, ids));
}

export async function countAnswers(tx: EntityManager, ids: readonly string[]): Promise<AnswerCounts[]> {
  const regions: RegionRow[] = await tx.query(
    `SELECT c.id, b.region_id AS "regionId", count(*)::int AS bureaus, count(b.answer_id)::int AS answers
     FROM consultation c CROSS JOIN ${BUREAUS} b WHERE c.id = ANY($1) GROUP BY 1, 2 ORDER BY 2`,
    [ids],
  );
  const choices: ChoiceRow[] = await tx.query(
    `SELECT c.id, b.region_id AS "regionId", p.question_number AS "questionNumber", p.choices[1] AS option, count(*)::int AS count
     FROM consultation c CROSS JOIN ${BUREAUS} b JOIN answer_part p ON p.answer_id = b.answer_id
     WHERE c.id = ANY($1) AND (p.text <> '' OR cardinality(p.choices) > 0) GROUP BY 1, 2, 3, 4`,
    [ids],
  );
  const mentions: MentionRow[] = await tx.query(
    `SELECT c.id, b.region_id AS "regionId", t.id AS "themeId", count(*)::int AS count
     FROM consultation c CROSS JOIN ${BUREAUS} b JOIN theme t ON t.consultation_id = c.id
     JOIN theme_mention m ON m.theme_id = t.id AND m.delegation_id = b.delegation_id
     WHERE c.id = ANY($1) GROUP BY 1, 2, 3`,
    [ids],
  );
  const split = <Item extends Row>(rows: Item[]): Item[][] => groupByKey(ids, rows, ({ id }) => id);
  const [choicesOf, mentionsOf] = [split(choices), split(mentions)];
  return split(regions).map((rows, index) => new AnswerCounts(rows, choicesOf[index]!, mentionsOf[index]!));
}

interface Row {
  /** Of the consultation. */
  readonly id: string;
  readonly regionId: string | null;
}

interface RegionRow extends Row {
  readonly bureaus: number;
  readonly answers: number;
}

interface ChoiceRow extends Row {
  readonly questionNumber: number;
  /** The first choice; null for a text. */
  readonly option: number | null;
  readonly count: number;
}

interface MentionRow extends Row {
  readonly themeId: string;
  readonly count: number;
}
