import { Field, ID, InputType, Int } from "type-graphql";
import { Day } from "../../platform/graphql/scalars.js";
import { ReportAudience, ReportedStatus } from "./action.entity.js";

const TEXT = { description: "What the country does, up to 2,000 characters." };
const AGENCY = { nullable: true, description: "The national agency that does it, up to 300 characters." };
const DUE_ON = { nullable: true, description: "When it should be done." };

@InputType({ description: "Input for planning an action." })
export class PlanActionInput {
  @Field(() => ID, { description: "The published conclusion that the action implements: `Conclusion.id`." })
  conclusionId!: string;

  @Field(() => String, TEXT)
  text!: string;

  @Field(() => String, AGENCY)
  agency?: string | null;

  @Field(() => Day, DUE_ON)
  dueOn?: string | null;
}

@InputType({ description: "Input for changing an action. An omitted field keeps its value, and null removes it." })
export class ChangeActionInput {
  @Field(() => ID, { description: "The action." })
  actionId!: string;

  @Field(() => Int, {
    description:
      "`Action.version` as the user has seen it. If a colleague has changed the action since, the mutation returns `StaleVersion`, and `objects` contains the present action.",
  })
  expectedVersion!: number;

  @Field(() => String, { ...TEXT, nullable: true })
  text?: string | null;

  @Field(() => String, AGENCY)
  agency?: string | null;

  @Field(() => Day, DUE_ON)
  dueOn?: string | null;
}

@InputType({ description: "Input for reporting progress on an action." })
export class ReportProgressInput {
  @Field(() => ID, { description: "The action." })
  actionId!: string;

  @Field(() => ReportedStatus, { description: "The status of the action." })
  status!: ReportedStatus;

  @Field(() => String, { nullable: true, description: "The report in words, up to 5,000 characters." })
  text?: string | null;

  @Field(() => ReportAudience, {
    description: "Who can read the report. That of the newest report also decides who can see the action.",
  })
  audience!: ReportAudience;
}
