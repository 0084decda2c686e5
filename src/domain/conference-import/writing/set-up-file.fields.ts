import type { GraphQLResolveInfo } from "graphql";
import { Ctx, FieldResolver, Info, Resolver, Root } from "type-graphql";
import type { Transactions } from "../../../event-log/transactions.js";
import type { Context } from "../../../platform/graphql/context.js";
import { Conference } from "../../conference/conference.entity.js";
import { participationIn } from "../../conference/conference.loaders.js";
import { mayManage } from "../../conference/conference.policy.js";
import { setUpFile } from "./set-up-file.js";

/** How many rows `setUpFile` counts for the limit of an operation. It loads all people, seats and agendas, so it fits only once. */
const SET_UP_ROWS = 6_000;

@Resolver(() => Conference)
export class SetUpFileResolver {
  constructor(private readonly transactions: Transactions) {}

  @FieldResolver(() => String, {
    nullable: true,
    description:
      "The current set-up as a conference file for `importConference`: details, rules, regions, delegations with their people, staff, round tables, seats, agendas and sittings. It has no access codes, addresses, texts or consultations, and nothing that was withdrawn or cancelled. On the same server, import it with `asPracticeCopy`. Null unless the viewer is a person of the secretariat.",
  })
  async setUpFile(
    @Root() { id }: Conference,
    @Ctx() context: Context,
    @Info() info: GraphQLResolveInfo,
  ): Promise<string | null> {
    const participation = await participationIn(context, id);
    if (!mayManage(participation) || participation.apiTokenId !== null) return null;
    context.rows.charge(SET_UP_ROWS, info);
    return this.transactions.read((manager) => manager.transaction("REPEATABLE READ", (tx) => setUpFile(tx, id)));
  }
}
