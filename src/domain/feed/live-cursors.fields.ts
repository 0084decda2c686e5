import { Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import { encodeCursor } from "../../event-log/cursor.js";
import { readHeads } from "../../event-log/journal.js";
import type { Context } from "../../platform/graphql/context.js";
import { Conference } from "../conference/conference.entity.js";
import { admittedRoundTables } from "../round-table/round-table.loaders.js";

@Resolver(() => Conference)
export class ConferenceCursorsResolver {
  @FieldResolver(() => [String], {
    description:
      "The `liveCursor` of each round table to which the viewer is admitted. Subscribe to `conferenceEvents` with `after: liveCursors` to receive every later event exactly once.",
  })
  async liveCursors(@Root() conference: Conference, @Ctx() context: Context): Promise<string[]> {
    const ids = (await admittedRoundTables(context, conference.id)).map(({ id }) => id);
    const heads = await context.reader.read((tx) => readHeads(tx, ids));
    heads.sort((one, other) => ids.indexOf(one.topicId) - ids.indexOf(other.topicId));
    return heads.map((head) => encodeCursor({ ...head, seq: head.head }));
  }
}
