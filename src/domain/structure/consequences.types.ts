import { Field, Int, ObjectType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { QuorumState } from "../round-table/quorum.types.js";
import { RoundTable } from "../round-table/round-table.entity.js";

@ObjectType({ description: "What a change of seats or rules means for one round table." })
@guard(inherited)
export class RoundTableConsequences {
  @Field(() => RoundTable, { description: "The round table. In a dry run, it is as before." })
  roundTable!: RoundTable;

  @Field(() => [Delegation], { description: "The delegations that receive a seat." })
  seatedDelegations!: readonly Delegation[];

  @Field(() => [Delegation], { description: "The delegations whose seat ends." })
  unseatedDelegations!: readonly Delegation[];

  @Field(() => Int, { description: "Number of member delegations with a seat before the change." })
  memberCountBefore!: number;

  @Field(() => Int, { description: "Number of member delegations with a seat after the change." })
  memberCount!: number;

  @Field(() => QuorumState, { description: "The quorum before the change." })
  quorumBefore!: QuorumState;

  @Field(() => QuorumState, { description: "The quorum after the change." })
  quorum!: QuorumState;

  @Field(() => Int, { description: "Number of earlier decisions. They keep their voters, numbers and rules." })
  decisionCount!: number;
}

@ObjectType({
  description:
    "What follows from a change of the structure or, in a dry run, would follow. It is empty if an earlier request with the same `idempotencyKey` has made the change.",
})
@guard(inherited)
export class Consequences {
  @Field(() => [RoundTableConsequences], { description: "The round tables whose seats or rules change, in order." })
  roundTables: RoundTableConsequences[] = [];

  @Field(() => Int, { description: "Number of people whose access codes, links and calendars end." })
  signedOutPersonCount = 0;

  @Field(() => Int, { description: "Number of appointments that end, for example as facilitator." })
  endedAppointmentCount = 0;

  @Field(() => Int, { description: "Number of sittings that move. They keep their clock times." })
  movedSittingCount = 0;

  @Field(() => Int, { description: "By how many days the sittings move. It is negative for earlier days." })
  movedDayCount = 0;

  @Field(() => Int, {
    description: "Number of sittings that are not on a day of the conference after a change of dates.",
  })
  outlyingSittingCount = 0;

  @Field(() => Int, { description: "Number of access codes and invitations that follow the new last day." })
  changedAccessCodeCount = 0;

  @Field(() => Int, {
    description: "Number of undecided texts that must be translated into a new working language before their vote.",
  })
  untranslatedTextCount = 0;
}

/** The field of all results that have consequences. */
export const CONSEQUENCES = [Consequences, "What follows from the change."] as const;

/** The options of the input field `dryRun`. */
export const DRY_RUN = {
  defaultValue: false,
  description: "Whether to change nothing, and only return the result with its `consequences`.",
};
