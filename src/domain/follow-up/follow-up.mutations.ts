import { Field, ID, InputType, Int, Resolver } from "type-graphql";
import { IdempotencyConflict, InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, RetryableInput } from "../../platform/graphql/mutation.js";
import { Day } from "../../platform/graphql/scalars.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { Action, ReportAudience, ReportedStatus } from "./action.entity.js";
import { type FollowUpService, MAXIMUM_ACTIONS } from "./follow-up.service.js";

const WHO =
  "Only the head and the alternates of a member delegation may do this, also after the conference. `Conference.mayReportProgress` shows who.";
const TEXT = { description: "What the country does, up to 2,000 characters." };
const AGENCY = { nullable: true, description: "The national agency that does it, up to 300 characters." };
const DUE_ON = { nullable: true, description: "When it should be done." };
const ACTION = { action: [Action, "The action."] } as const;

@InputType({ description: "Input for planning an action." })
export class PlanActionInput extends RetryableInput {
  @Field(() => ID, { description: "The published conclusion that the action implements: `Conclusion.id`." })
  conclusionId!: string;

  @Field(() => String, TEXT)
  text!: string;

  @Field(() => String, AGENCY)
  agency?: string | null;

  @Field(() => Day, DUE_ON)
  dueOn?: string | null;
}

const PlanAction = mutationResult("planAction", "The action is planned.", ACTION, [
  InvalidInput,
  InvalidState,
  IdempotencyConflict,
]);

@InputType({ description: "Input for changing an action. It replaces all three values." })
export class ChangeActionInput {
  @Field(() => ID, { description: "The action." })
  actionId!: string;

  @Field(() => Int, {
    description:
      "`Action.version` as the user has seen it. If a colleague has changed the action since, the mutation returns `StaleVersion`, and `objects` contains the present action.",
  })
  expectedVersion!: number;

  @Field(() => String, TEXT)
  text!: string;

  @Field(() => String, AGENCY)
  agency?: string | null;

  @Field(() => Day, DUE_ON)
  dueOn?: string | null;
}

const ChangeAction = mutationResult("changeAction", "The action is changed.", ACTION, [InvalidInput, StaleVersion]);

@InputType({ description: "Input for reporting progress on an action." })
export class ReportProgressInput extends RetryableInput {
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

const ReportProgress = mutationResult("reportProgress", "The progress is reported.", ACTION, [
  InvalidInput,
  InvalidState,
  IdempotencyConflict,
]);

@Resolver()
export class FollowUpMutations {
  constructor(private readonly followUp: FollowUpService) {}

  @mutation(
    PlanAction,
    `Plans an action of the viewer's country for a conclusion, at most ${MAXIMUM_ACTIONS} for each. Other delegations cannot see it before a progress report for them. ${WHO}`,
  )
  async planAction(@input(PlanActionInput) input: PlanActionInput, @currentViewer viewer: Viewer) {
    return PlanAction.success({ action: await this.followUp.plan(viewer, input) });
  }

  @mutation(ChangeAction, `Changes what an action of the viewer's country says. ${WHO}`)
  async changeAction(@input(ChangeActionInput) input: ChangeActionInput, @currentViewer viewer: Viewer) {
    return ChangeAction.success({ action: await this.followUp.change(viewer, input) });
  }

  @mutation(
    ReportProgress,
    `Adds a progress report to an action of the viewer's country. Reports cannot be changed; the newest counts. ${WHO}`,
  )
  async reportProgress(@input(ReportProgressInput) input: ReportProgressInput, @currentViewer viewer: Viewer) {
    return ReportProgress.success({ action: await this.followUp.report(viewer, input) });
  }
}
