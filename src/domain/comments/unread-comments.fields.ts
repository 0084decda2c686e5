import { Ctx, FieldResolver, ID, Int, Resolver, Root } from "type-graphql";
import type { Reader } from "../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, joinKey, orderByKey, splitKeys } from "../../platform/graphql/context.js";
import { admissionOf, viewerRoleOf } from "../round-table/admission.policy.js";
import {
  lastReadId,
  MAX_UNREAD_IDS,
  NOTHING_UNREAD,
  type Unread,
  UNREAD_COLUMNS,
} from "../round-table/read-marks/read-marks.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";

/** These fields differ for each viewer. Clients ask for them in a query of their own, so that others stay shared. */
@Resolver(() => Recommendation)
export class UnreadCommentsResolver {
  @FieldResolver(() => Int, {
    description:
      "How many comments were posted after the one that the viewer last marked as read. The viewer's own comments, withdrawn ones and those that the viewer cannot read do not count.",
  })
  async unreadCommentCount(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<number> {
    return (await unreadComments(context, recommendation)).count;
  }

  @FieldResolver(() => [ID], {
    description: `The newest ${MAX_UNREAD_IDS} of the comments that \`unreadCommentCount\` counts, newest first. With them a client can follow events without counting a comment twice.`,
  })
  async unreadCommentIds(@Root() recommendation: Recommendation, @Ctx() context: Context): Promise<readonly string[]> {
    return (await unreadComments(context, recommendation)).ids;
  }
}

/** Returns what the viewer has not read of the comments on a recommendation. One statement serves all recommendations. */
export async function unreadComments(context: Context, { id, roundTableId }: Recommendation): Promise<Unread> {
  const admission = await admissionOf(context, roundTableId);
  if (!admission) return NOTHING_UNREAD;
  const batch = viewerRoleOf(admission) === "OBSERVER" ? unreadOfPublic : unreadOfAll;
  return context.load(batch, joinKey(admission.participationId, id));
}

const unreadOfAll = unreadWhere("unread_comments", "true");
const unreadOfPublic = unreadWhere("unread_public_comments", "audience = 'PUBLIC'");

/** Returns a batch function. A key contains the ids of a participation and of a recommendation. */
function unreadWhere(name: string, condition: string): (reader: Reader, keys: readonly string[]) => Promise<Unread[]> {
  const statement = forEachKey(
    ["reader_id", "subject_id"],
    `SELECT k.reader_id, k.subject_id, ${UNREAD_COLUMNS} FROM comment
     WHERE recommendation_id = k.subject_id AND id > ${lastReadId("k.reader_id", "k.subject_id")}
       AND author_id <> k.reader_id AND withdrawn_at IS NULL AND ${condition}`,
  );
  return async (reader, keys) => {
    const rows = await reader.read((tx) =>
      queryPrepared<Unread & { reader_id: string; subject_id: string }>(tx, name, statement, splitKeys(keys)),
    );
    return orderByKey(keys, rows, (row) => joinKey(row.reader_id, row.subject_id)).map((row) => row ?? NOTHING_UNREAD);
  };
}
