import { Field, ID, ObjectType, registerEnumType } from "type-graphql";
import type { EntityManager } from "typeorm";
import { guard, inherited } from "../../platform/graphql/policy.js";

export const MAX_ERASABLE_TEXTS = 100;

export enum ErasableTextKind {
  COMMENT = "COMMENT",
  QUESTION = "QUESTION",
  IDEA = "IDEA",
  DRAFT = "DRAFT",
  AMENDMENT = "AMENDMENT",
}
registerEnumType(ErasableTextKind, {
  name: "ErasableTextKind",
  description: "What `eraseText` can erase.",
  valuesConfig: {
    COMMENT: { description: "A comment with all its edits." },
    QUESTION: { description: "A question from the floor." },
    IDEA: { description: "An idea with all its wordings." },
    DRAFT: { description: "A recommendation on which no ballot was opened, with its amendments and comments." },
    AMENDMENT: {
      description:
        "An amendment that had no ballot and changed no text or other amendment, with the amendments to it. Or a proposal in a delegation's own language, with the amendment that it became.",
    },
  },
});

@ObjectType({ description: "A stored text that the secretariat can erase." })
@guard(inherited)
export class ErasableText {
  @Field(() => ID, { description: "The id for `eraseText`." })
  textId!: string;

  @Field(() => ErasableTextKind, { description: "What it is." })
  kind!: ErasableTextKind;

  @Field(() => String, {
    nullable: true,
    description:
      "The first 500 characters of its newest wording, or the title of a draft; null if it was withdrawn or removed. A withdrawn amendment has it, because people can still read it.",
  })
  excerpt!: string | null;

  @Field(() => Date, { description: "When it was first written." })
  writtenAt!: Date;

  roundTableId!: string;
}

/** Returns the newest texts that match `tsquery` in one of their wordings, and that the author has written. */
export function findErasableTexts(
  tx: EntityManager,
  conferenceId: string,
  tsquery: string | null,
  authorId: string | null,
): Promise<ErasableText[]> {
  return tx.query(FIND, [conferenceId, tsquery, authorId]);
}

// The expressions of `search_vector` are those of the indexes of the search. Without words, PostgreSQL drops these conditions.
const found = (id: string, matches: string): string => `($2::tsquery IS NULL OR ${id} IN (${matches}))`;
const HERE = "round_table_id IN (SELECT id FROM round_table WHERE conference_id = $1)";

const COMMENTS = `
  SELECT c.id, 'COMMENT' AS kind, c.round_table_id, c.posted_at AS at, CASE WHEN c.withdrawn_at IS NULL AND r.removed_at IS NULL THEN
    coalesce((SELECT body FROM comment_edit WHERE comment_id = c.id ORDER BY number DESC LIMIT 1), c.body) END AS text
  FROM comment c JOIN recommendation r ON r.id = c.recommendation_id
  WHERE c.${HERE} AND ($3::uuid IS NULL OR c.author_id = $3)
    AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = r.id)
    AND ${found(
      "c.id",
      `SELECT id FROM comment WHERE search_vector(body, locale) @@ $2
       UNION SELECT comment_id FROM comment_edit WHERE search_vector(body, NULL) @@ $2`,
    )}`;

/** A question without a name is never found by its author. */
const QUESTIONS = `
  SELECT id, 'QUESTION', round_table_id, asked_at, CASE WHEN state <> 'WITHDRAWN' THEN text END FROM audience_question
  WHERE ${HERE} AND ($3::uuid IS NULL OR is_named AND author_id = $3) AND ($2::tsquery IS NULL OR search_vector(text, NULL) @@ $2)`;

const IDEAS = `
  SELECT id, 'IDEA', round_table_id, posted_at,
    CASE WHEN withdrawn_at IS NULL THEN (SELECT body FROM idea_wording WHERE idea_id = i.id ORDER BY number DESC LIMIT 1) END
  FROM idea i WHERE ${HERE} AND ($3::uuid IS NULL OR id IN (SELECT idea_id FROM idea_wording WHERE author_id = $3))
    AND ${found("id", "SELECT idea_id FROM idea_wording WHERE search_vector(body, locale) @@ $2")}`;

/** Staff who type a text for a delegation, or copy it for a drafting group, are not its authors. */
const IS_AUTHOR =
  "submitted_by_id = $3 AND entered_for_id IS NULL AND NOT EXISTS (SELECT FROM drafting_group WHERE copy_id = r.id)";

const DRAFTS = `
  SELECT id, 'DRAFT', round_table_id, proposed_at, CASE WHEN removed_at IS NULL THEN title END FROM recommendation r
  WHERE ${HERE} AND ($3::uuid IS NULL OR ${IS_AUTHOR}) AND state IN ('DRAFT', 'PROPOSED', 'WITHDRAWN')
    AND NOT EXISTS (SELECT FROM ballot WHERE recommendation_id = r.id)
    AND NOT EXISTS (SELECT FROM drafting_group own JOIN drafting_group g USING (origin_id)
                    JOIN ballot b ON b.recommendation_id IN (g.origin_id, g.copy_id) WHERE r.id IN (own.origin_id, own.copy_id))
    AND NOT EXISTS (SELECT FROM recommendation_origin WHERE recommendation_id = r.id)
    AND ${found(
      "id",
      `SELECT recommendation_id FROM recommendation_version v JOIN recommendation x ON x.id = v.recommendation_id
       WHERE x.${HERE} AND search_vector(v.title || ' ' || x.title_translations::text, NULL) @@ $2
       UNION SELECT recommendation_id FROM recommendation_version
       WHERE id IN (SELECT version_id FROM paragraph_text WHERE search_vector(text, locale) @@ $2)
       UNION SELECT recommendation_id FROM amendment WHERE search_vector(coalesce(amended_text, text), NULL) @@ $2
       UNION SELECT recommendation_id FROM amendment
       WHERE id IN (SELECT amendment_id FROM amendment_text WHERE search_vector(text, locale) @@ $2)`,
    )}`;

const IS_OUTSIDE_RECORD = `a.state NOT IN ('ADOPTED', 'ACCEPTED_BY_SPONSORS')
    AND NOT EXISTS (SELECT FROM ballot b JOIN amendment voted ON voted.id = b.amendment_id
                    WHERE b.recommendation_id = r.id AND a.id IN (voted.id, voted.parent_id))`;

const AMENDMENTS = `
  SELECT a.id, 'AMENDMENT', a.round_table_id, a.proposed_at, CASE WHEN r.removed_at IS NULL THEN coalesce(a.amended_text, a.text) END
  FROM amendment a JOIN recommendation r ON r.id = a.recommendation_id
  WHERE r.${HERE} AND ($3::uuid IS NULL OR a.submitted_by_id = $3 AND NOT a.is_entered_by_staff)
    AND a.text IS NOT NULL AND ${IS_OUTSIDE_RECORD}
    AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = r.id)
    AND ${found(
      "a.id",
      `SELECT id FROM amendment WHERE search_vector(coalesce(amended_text, text), NULL) @@ $2
       UNION SELECT id FROM amendment WHERE ${HERE} AND amended_text IS NOT NULL AND search_vector(text, NULL) @@ $2
       UNION SELECT amendment_id FROM amendment_text WHERE search_vector(text, locale) @@ $2`,
    )}`;

const PROPOSALS = `
  SELECT o.id, 'AMENDMENT', o.round_table_id, o.proposed_at, CASE WHEN r.removed_at IS NULL THEN o.text END
  FROM proposal o JOIN recommendation r ON r.id = o.recommendation_id LEFT JOIN amendment a ON a.id = o.amendment_id
  WHERE r.${HERE} AND ($3::uuid IS NULL OR o.submitted_by_id = $3) AND (a.id IS NULL OR ${IS_OUTSIDE_RECORD})
    AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = r.id)
    AND ($2::tsquery IS NULL OR search_vector(concat_ws(' ', o.text, o.reason), o.locale) @@ $2)`;

const FIND = `
  SELECT id AS "textId", kind, round_table_id AS "roundTableId", at AS "writtenAt", left(text, 500) AS excerpt
  FROM (${[COMMENTS, QUESTIONS, IDEAS, DRAFTS, AMENDMENTS, PROPOSALS].join(" UNION ALL ")}) t
  WHERE NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = t.id)
  ORDER BY at DESC, id DESC LIMIT ${MAX_ERASABLE_TEXTS}`;
