import type { GraphQLResolveInfo } from "graphql";
import { Ctx, Info, Query, Resolver } from "type-graphql";
import type { Transactions } from "../../../event-log/transactions.js";
import type { Context } from "../../../platform/graphql/context.js";
import { guard, signedIn } from "../../../platform/graphql/policy.js";
import { viewerOf } from "../../identity/viewer.policy.js";
import { lastEditions } from "./last-editions.js";

/** How many rows `lastEditions` counts for the limit of an operation. It loads the seats and agendas of several conferences. */
const EDITIONS_ROWS = 5_000;

@Resolver()
export class EditionsResolver {
  constructor(private readonly transactions: Transactions) {}

  @guard(signedIn)
  @Query(() => [String], {
    nullable: true,
    description:
      "A conference file for the next edition of each series that has a closed conference, the latest first. At most 5. The files can be imported as they are. They have the next number, dates in the future on the same weekdays, and the delegations, rules, regional round tables and plenary of the last closed edition, but no people and no texts. The agendas also have an item for each conclusion that a country has not finished, and for each published theme that no agenda item named. Only for administrators of the server; null for others.",
  })
  async lastEditions(@Ctx() context: Context, @Info() info: GraphQLResolveInfo): Promise<string[] | null> {
    if (!viewerOf(context).isAdmin) return null;
    context.rows.charge(EDITIONS_ROWS, info);
    return this.transactions.read(lastEditions);
  }
}
