import {
  Args,
  ArgsType,
  Ctx,
  Field,
  FieldResolver,
  ID,
  InputType,
  registerEnumType,
  Resolver,
  Root,
} from "type-graphql";
import { connectionOf, DATE_CAN_CHANGE, loadPage, type Page, PageArgs } from "../../platform/graphql/connection.js";
import type { Context } from "../../platform/graphql/context.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../conference/conference.entity.js";
import { inRegions, REGION_IDS } from "../round-table/in-regions.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { admittedRoundTables } from "../round-table/round-table.loaders.js";
import { Ballot } from "./ballot.entity.js";
import { BallotState } from "./ballot.enums.js";
import { ballotById, openBallotsAt } from "./ballot.loaders.js";

enum BallotOrder {
  OPENED_AT_ASC = "OPENED_AT_ASC",
  OPENED_AT_DESC = "OPENED_AT_DESC",
  CLOSED_AT_ASC = "CLOSED_AT_ASC",
  CLOSED_AT_DESC = "CLOSED_AT_DESC",
}
registerEnumType(BallotOrder, {
  name: "BallotOrder",
  description: "The order of a list of ballots.",
  valuesConfig: {
    OPENED_AT_ASC: { description: "In the order in which they were opened." },
    OPENED_AT_DESC: { description: "The last opened ballot first." },
    CLOSED_AT_ASC: { description: `In the order in which they were closed; open ballots last. ${DATE_CAN_CHANGE}` },
    CLOSED_AT_DESC: { description: `Open ballots first, then the last closed ballot. ${DATE_CAN_CHANGE}` },
  },
});

@InputType({ description: "Selects ballots of a list." })
class BallotFilter {
  @Field(() => [BallotState], { nullable: true, description: "Only ballots in one of these states." })
  state?: BallotState[] | null;

  @Field(() => [ID], REGION_IDS)
  regionIds?: string[] | null;
}

@ArgsType()
class BallotPageArgs extends PageArgs {
  @Field(() => BallotFilter, { nullable: true, description: "Which ballots to return; all if omitted." })
  filterBy?: BallotFilter | null;

  @Field(() => BallotOrder, { defaultValue: BallotOrder.OPENED_AT_ASC, description: "The order of the ballots." })
  orderBy!: BallotOrder;
}

const BallotConnection = connectionOf(Ballot, "Ballot");

@Resolver(() => RoundTable)
export class RoundTableBallotsResolver {
  @shareable
  @FieldResolver(() => BallotConnection, { description: "The ballots of the round table." })
  ballots(
    @Root() roundTable: RoundTable,
    @Args(() => BallotPageArgs) args: BallotPageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Ballot>> {
    return ballotsAt(context, "RoundTable.ballots", [roundTable], args);
  }

  @shareable
  @FieldResolver(() => [Ballot], {
    description: "The ballots that are OPEN or LOCKING, also on motions, the oldest first. A text has at most one.",
  })
  openBallots(@Root() roundTable: RoundTable, @Ctx() context: Context): Promise<Ballot[]> {
    return context.load(openBallotsAt, roundTable.id);
  }
}

@Resolver(() => Conference)
export class ConferenceBallotsResolver {
  @FieldResolver(() => BallotConnection, {
    description: "The ballots of all round tables to which the viewer is admitted.",
  })
  async ballots(
    @Root() conference: Conference,
    @Args(() => BallotPageArgs) args: BallotPageArgs,
    @Ctx() context: Context,
  ): Promise<Page<Ballot>> {
    return ballotsAt(context, "Conference.ballots", await admittedRoundTables(context, conference.id), args);
  }
}

function ballotsAt(
  context: Context,
  listName: string,
  roundTables: readonly RoundTable[],
  { filterBy, orderBy, ...args }: BallotPageArgs,
): Promise<Page<Ballot>> {
  return loadPage(context, args, {
    name: `${listName} ${orderBy}`,
    from: "ballot item WHERE round_table_id = ANY($1) AND ($2::text[] IS NULL OR state = ANY($2))",
    parameters: [inRegions(roundTables, filterBy?.regionIds).map(({ id }) => id), filterBy?.state ?? null],
    orderBy: orderBy.startsWith("CLOSED_AT")
      ? "coalesce(extract(epoch FROM closed_at), 1e12)"
      : "extract(epoch FROM opened_at)",
    isDescending: orderBy.endsWith("DESC"),
    byId: ballotById,
  });
}
