import { Field, Int, ObjectType, registerEnumType } from "type-graphql";
import { guard, inherited } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";

export enum PlannedStep {
  IDEAS = "IDEAS",
  PRIORITIES = "PRIORITIES",
  TEXT = "TEXT",
}
registerEnumType(PlannedStep, {
  name: "PlannedStep",
  description: "Where a region is in the plan of a split.",
  valuesConfig: {
    IDEAS: { description: "Delegations post and support ideas. When the time is up, the server opens a ranking." },
    PRIORITIES: { description: "A ranking is open until the time is up, or until all who are present have answered." },
    TEXT: { description: "Delegations write, comment and amend texts. Nothing closes when the time is up." },
  },
});

@ObjectType({ description: "The minutes that each region has for the steps of a split." })
@guard(inherited)
@shareable
export class SplitPlan {
  @Field(() => Int, { description: "The minutes for ideas." })
  ideaMinutes!: number;

  @Field(() => Int, { description: "The minutes for priorities." })
  priorityMinutes!: number;

  @Field(() => Int, {
    nullable: true,
    description: "The minutes for a text; null if the plan ends with the priorities.",
  })
  textMinutes!: number | null;
}

/** What a breakout stores of its plan. The deadline of the step is the timer of the breakout. */
export interface RunningPlan extends SplitPlan {
  /** Null after the last step of a plan without a text. */
  readonly step: PlannedStep | null;
  /** When the plan ends if each step takes its minutes, in ISO 8601. */
  readonly endsAt: string;
}
