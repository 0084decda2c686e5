import { Ctx, FieldResolver, ID, Resolver, Root } from "type-graphql";
import type { Reader } from "../../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../../platform/database/prepared-statements.js";
import { type Context, joinKey, orderByKey, splitKeys } from "../../../platform/graphql/context.js";
import { Breakout } from "../breakout.entity.js";
import { ownDelegationAt } from "../breakout.policy.js";

/** With these instead of the marks on each idea, all viewers with the same rights can share the list of ideas. */
@Resolver(() => Breakout)
export class OwnIdeasResolver {
  @FieldResolver(() => [ID], {
    description: "The ideas with `isOurs`, oldest first. For a whole list, this costs less.",
  })
  async ourIdeaIds(@Root() breakout: Breakout, @Ctx() context: Context): Promise<string[]> {
    return (await ownIdeas(context, breakout))?.posted ?? [];
  }

  @FieldResolver(() => [ID], {
    description: "The ideas with `isSupportedByUs`, oldest first. For a whole list, this costs less.",
  })
  async supportedIdeaIds(@Root() breakout: Breakout, @Ctx() context: Context): Promise<string[]> {
    return (await ownIdeas(context, breakout))?.supported ?? [];
  }
}

type OwnIdeas = Record<"subject_id" | "own_id", string> & Record<"posted" | "supported", string[]>;

async function ownIdeas(context: Context, { id, roundTableId }: Breakout): Promise<OwnIdeas | null> {
  const ownId = await ownDelegationAt(context, roundTableId);
  return ownId === null ? null : context.load(ideasByDelegation, joinKey(id, ownId));
}

const OWN_IDEAS = forEachKey(
  ["subject_id", "own_id"],
  `SELECT k.subject_id, k.own_id,
     ARRAY(SELECT id FROM idea WHERE breakout_id = k.subject_id AND delegation_id = k.own_id AND withdrawn_at IS NULL ORDER BY id) AS posted,
     ARRAY(SELECT i.id FROM idea_support s JOIN idea i ON i.id = s.idea_id
           WHERE i.breakout_id = k.subject_id AND s.delegation_id = k.own_id AND i.withdrawn_at IS NULL ORDER BY i.id) AS supported`,
);

/** A key contains the ids of a breakout and of a delegation. */
async function ideasByDelegation(reader: Reader, keys: readonly string[]): Promise<(OwnIdeas | null)[]> {
  const rows = await reader.read((tx) => queryPrepared<OwnIdeas>(tx, "own_ideas", OWN_IDEAS, splitKeys(keys)));
  return orderByKey(keys, rows, (row) => joinKey(row.subject_id, row.own_id));
}
