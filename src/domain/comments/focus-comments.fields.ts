import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Reader } from "../../platform/database/database.js";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { ParagraphFocus } from "../drafting/paragraphs.entity.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { Comment } from "./comment.entity.js";
import { commentById } from "./comment.loaders.js";

const LATEST_COMMENTS = 5;

/** The field `latestComments` of the paragraph in focus. */
@Resolver(() => ParagraphFocus)
export class FocusCommentsResolver {
  @shareable
  @FieldResolver(() => [Comment], {
    description: `The last ${LATEST_COMMENTS} comments and replies on the paragraph or on the whole text, oldest first, without withdrawn ones. While there is no paragraph, those on any paragraph count. Observers get only the public ones.`,
  })
  async latestComments(@Root() focus: ParagraphFocus, @Ctx() context: Context): Promise<Comment[]> {
    const { roundTableId, recommendationId, paragraphId } = focus;
    const role = await viewerRoleIn(context, roundTableId);
    return context.load(latestCommentsOn, { recommendationId, paragraphId, publicOnly: !role || role === "OBSERVER" });
  }
}

interface FocusKey {
  readonly recommendationId: string;
  readonly paragraphId: string | null;
  readonly publicOnly: boolean;
}

/** A reply has no paragraph of its own. */
async function latestCommentsOn(reader: Reader, keys: readonly FocusKey[]): Promise<Comment[][]> {
  const rows: { place: number; id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT k.place::int, latest.id
       FROM unnest($1::uuid[], $2::uuid[], $3::boolean[]) WITH ORDINALITY AS k(recommendation_id, paragraph_id, public_only, place)
       CROSS JOIN LATERAL (
         SELECT c.id FROM comment c LEFT JOIN comment parent ON parent.id = c.parent_id
         WHERE c.recommendation_id = k.recommendation_id AND c.withdrawn_at IS NULL
           AND (NOT k.public_only OR c.audience = 'PUBLIC')
           AND (coalesce(c.paragraph_id, parent.paragraph_id) = k.paragraph_id) IS NOT FALSE
         ORDER BY c.id DESC LIMIT $4
       ) latest
       ORDER BY latest.id`,
      [
        keys.map((key) => key.recommendationId),
        keys.map((key) => key.paragraphId),
        keys.map((key) => key.publicOnly),
        LATEST_COMMENTS,
      ],
    ),
  );
  const comments = await commentById(
    reader,
    rows.map(({ id }) => id),
  );
  return keys.map((_, index) =>
    comments.flatMap((comment, row) => (comment && rows[row]!.place === index + 1 ? comment : [])),
  );
}
