import type { Reader } from "../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import type { PageRequest } from "../../platform/graphql/connection.js";
import { rowBy } from "../../platform/graphql/row-loaders.js";
import { CommentEdit } from "./comment-edit.entity.js";
import { Comment } from "./comment.entity.js";

export const commentById = rowBy(Comment, "id");

/** The edit with the current wording of each comment; null if it was never edited. */
export const latestEditOf = rowBy(CommentEdit, "commentId", {
  where: "number = (SELECT max(e.number) FROM comment_edit e WHERE e.comment_id = comment_edit.comment_id)",
});

const FORMER_DELEGATIONS = forEachKey(
  ["id"],
  `SELECT c.id, m.delegation_id AS "delegationId" FROM comment c JOIN delegate m ON m.participation_id = c.author_id
   WHERE c.id = k.id AND m.withdrawn_at > c.posted_at
     AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = c.author_id AND kind = 'PERSON_ANONYMISED')
   ORDER BY m.withdrawn_at LIMIT 1`,
);

/** The delegation that the author of each comment has left since; null if there is none, or the author is anonymised. */
export async function formerDelegationIdOf(reader: Reader, ids: readonly string[]): Promise<(string | null)[]> {
  const rows = await reader.read((tx) =>
    queryPrepared<{ id: string; delegationId: string }>(tx, "former delegations", FORMER_DELEGATIONS, [ids]),
  );
  return ids.map((id) => rows.find((row) => row.id === id)?.delegationId ?? null);
}

interface CommentPageKey extends PageRequest {
  readonly recommendationId: string;
  readonly publicOnly: boolean;
}

/** Returns a page of comments for each key, oldest first. One query reads all pages. */
export const firstComments = (reader: Reader, keys: readonly CommentPageKey[]): Promise<Comment[][]> =>
  commentPages(reader, keys, "ASC");
/** The same from the end of the list, newest first. */
export const lastComments = (reader: Reader, keys: readonly CommentPageKey[]): Promise<Comment[][]> =>
  commentPages(reader, keys, "DESC");

/** They stand for a missing cursor. With `IS NULL OR`, the index could not skip the earlier pages. */
const LOWEST_ID = "00000000-0000-0000-0000-000000000000";
const HIGHEST_ID = "ffffffff-ffff-ffff-ffff-ffffffffffff";

async function commentPages(
  reader: Reader,
  keys: readonly CommentPageKey[],
  direction: "ASC" | "DESC",
): Promise<Comment[][]> {
  const rows: { page: number; id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT k.page::int, c.id
       FROM unnest($1::uuid[], $2::int[], $3::uuid[], $4::uuid[], $5::boolean[])
         WITH ORDINALITY AS k(recommendation_id, page_size, after, before, public_only, page)
       CROSS JOIN LATERAL (
         SELECT id FROM comment
         WHERE recommendation_id = k.recommendation_id
           AND id > coalesce(k.after, '${LOWEST_ID}') AND id < coalesce(k.before, '${HIGHEST_ID}')
           AND (NOT k.public_only OR audience = 'PUBLIC')
         ORDER BY id ${direction} LIMIT k.page_size
       ) c
       ORDER BY k.page, c.id ${direction}`,
      [
        keys.map((key) => key.recommendationId),
        keys.map((key) => key.limit),
        keys.map((key) => key.after),
        keys.map((key) => key.before),
        keys.map((key) => key.publicOnly),
      ],
    ),
  );
  const comments = await commentById(
    reader,
    rows.map((row) => row.id),
  );
  return keys.map(
    (_, index) => comments.filter((comment, row) => comment !== null && rows[row]!.page === index + 1) as Comment[],
  );
}

/** The number of comments on each recommendation. */
export const commentCounts = (reader: Reader, ids: readonly string[]): Promise<number[]> =>
  countComments(reader, ids, "true");
/** The same without the comments that observers cannot read. */
export const publicCommentCounts = (reader: Reader, ids: readonly string[]): Promise<number[]> =>
  countComments(reader, ids, "audience = 'PUBLIC'");

async function countComments(reader: Reader, ids: readonly string[], condition: string): Promise<number[]> {
  const rows: { id: string; count: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT recommendation_id AS id, count(*)::int AS count FROM comment
       WHERE recommendation_id = ANY($1) AND ${condition} GROUP BY recommendation_id`,
      [ids],
    ),
  );
  const counts = new Map(rows.map(({ id, count }) => [id, count]));
  return ids.map((id) => counts.get(id) ?? 0);
}
