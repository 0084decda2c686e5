import { Ctx, Field, FieldResolver, ObjectType, Resolver, Root } from "type-graphql";
import type { Reader } from "../../../platform/database/database.js";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, inherited } from "../../../platform/graphql/policy.js";
import { Conference } from "../../conference/conference.entity.js";
import { participationIn } from "../../conference/conference.loaders.js";
import { mayManage } from "../../conference/conference.policy.js";
import { viewerRoleIn } from "../../round-table/admission.policy.js";
import { RoundTable } from "../../round-table/round-table.entity.js";

@ObjectType({
  description:
    "When and why the secretariat reopened a round table or a conference. It is kept as long as its event: 90 days, unless the operator has changed that.",
})
@guard(inherited)
export class Reopening {
  @Field(() => Date, { description: "When it was reopened." })
  reopenedAt!: Date;

  @Field(() => String, { description: "The reason." })
  reason!: string;
}

@Resolver(() => RoundTable)
export class RoundTableReopeningResolver {
  @FieldResolver(() => Reopening, {
    nullable: true,
    description: "The last use of `reopenRoundTable`; null if there is none, or the viewer is not staff.",
  })
  async lastReopening(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<Reopening | null> {
    return (await viewerRoleIn(context, id)) === "STAFF" ? context.load(lastReopeningOf, id) : null;
  }
}

@Resolver(() => Conference)
export class ConferenceReopeningResolver {
  @FieldResolver(() => Reopening, {
    nullable: true,
    description:
      "The last use of `reopenConference`; null if there is none, or the viewer does not belong to the secretariat.",
  })
  async lastReopening(@Root() { id }: Conference, @Ctx() context: Context): Promise<Reopening | null> {
    return mayManage(await participationIn(context, id)) ? context.load(lastReopeningOf, id) : null;
  }
}

/** `ids` are those of round tables or conferences. The event of a conference also lies in the topics of its round tables. */
async function lastReopeningOf(reader: Reader, ids: readonly string[]): Promise<(Reopening | null)[]> {
  const rows: (Reopening & { id: string })[] = await reader.read((tx) =>
    tx.query(
      `SELECT DISTINCT ON (topic_id) topic_id AS id, at AS "reopenedAt", body ->> 'reason' AS reason FROM live_event
       WHERE topic_id = ANY($1)
         AND kind = CASE topic_id WHEN scope_id THEN 'CONFERENCE_REOPENED' ELSE 'ROUND_TABLE_REOPENED' END
       ORDER BY topic_id, seq DESC`,
      [ids],
    ),
  );
  return ids.map((id) => rows.find((row) => row.id === id) ?? null);
}
