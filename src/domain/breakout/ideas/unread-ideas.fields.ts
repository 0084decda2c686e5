import { Ctx, FieldResolver, ID, Int, Resolver, Root } from "type-graphql";
import type { Reader } from "../../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../../platform/database/prepared-statements.js";
import { type Context, joinKey, orderByKey, splitKeys } from "../../../platform/graphql/context.js";
import { unreadComments } from "../../comments/unread-comments.fields.js";
import { recommendationsOfItem } from "../../recommendation/recommendation.loaders.js";
import { admissionOf } from "../../round-table/admission.policy.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import {
  lastReadId,
  MAX_UNREAD_IDS,
  NOTHING_UNREAD,
  type Unread,
  UNREAD_COLUMNS,
} from "../../round-table/read-marks/read-marks.js";
import { Breakout } from "../breakout.entity.js";
import { breakoutOfItem } from "../breakout.loaders.js";

/** These fields differ for each viewer. Clients ask for them in a query of their own, so that others stay shared. */
@Resolver(() => Breakout)
export class UnreadIdeasResolver {
  @FieldResolver(() => Int, {
    description:
      "How many ideas were posted after the one that the viewer last marked as read. Withdrawn ideas and those of the viewer's delegation do not count.",
  })
  async unreadIdeaCount(@Root() breakout: Breakout, @Ctx() context: Context): Promise<number> {
    return (await unreadIdeas(context, breakout)).count;
  }

  @FieldResolver(() => [ID], {
    description: `The newest ${MAX_UNREAD_IDS} of the ideas that \`unreadIdeaCount\` counts, newest first. With them a client can follow events without counting an idea twice.`,
  })
  async unreadIdeaIds(@Root() breakout: Breakout, @Ctx() context: Context): Promise<readonly string[]> {
    return (await unreadIdeas(context, breakout)).ids;
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemUnreadResolver {
  @FieldResolver(() => Int, {
    description: "How many ideas on this item, and comments on its recommendations, the viewer has not read.",
  })
  async unreadCount(@Root() item: AgendaItem, @Ctx() context: Context): Promise<number> {
    const [texts, breakout] = await Promise.all([
      context.load(recommendationsOfItem, item.id),
      context.load(breakoutOfItem, item.id),
    ]);
    const parts = await Promise.all([
      ...texts.map((text) => unreadComments(context, text)),
      ...(breakout ? [unreadIdeas(context, breakout)] : []),
    ]);
    return parts.reduce((sum, { count }) => sum + count, 0);
  }
}

async function unreadIdeas(context: Context, { id, roundTableId }: Breakout): Promise<Unread> {
  const admission = await admissionOf(context, roundTableId);
  if (!admission) return NOTHING_UNREAD;
  const { participationId, seat } = admission;
  // A person without a seat stands in for the delegation, so that no idea is left out.
  return context.load(unreadByReader, joinKey(participationId, id, seat?.delegationId ?? participationId));
}

const UNREAD_IDEAS = forEachKey(
  ["reader_id", "subject_id", "own_id"],
  `SELECT k.reader_id, k.subject_id, k.own_id, ${UNREAD_COLUMNS} FROM idea
   WHERE breakout_id = k.subject_id AND id > ${lastReadId("k.reader_id", "k.subject_id")}
     AND delegation_id <> k.own_id AND withdrawn_at IS NULL`,
);

/** A key contains the ids of a participation, of a breakout, and of the person's delegation. */
async function unreadByReader(reader: Reader, keys: readonly string[]): Promise<Unread[]> {
  type Row = Unread & Record<"reader_id" | "subject_id" | "own_id", string>;
  const rows = await reader.read((tx) => queryPrepared<Row>(tx, "unread_ideas", UNREAD_IDEAS, splitKeys(keys)));
  const found = orderByKey(keys, rows, (row) => joinKey(row.reader_id, row.subject_id, row.own_id));
  return found.map((row) => row ?? NOTHING_UNREAD);
}
