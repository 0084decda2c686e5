import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState, StaleVersion } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../../domain/identity/viewer.policy.js";
import { Action } from "./action.entity.js";
import { ChangeActionInput, PlanActionInput, ReportProgressInput } from "./follow-up.inputs.js";
import { type FollowUpService, MAXIMUM_ACTIONS } from "./follow-up.service.js";

const WHO =
  "Only the head and the alternates of a member delegation may do this, also after the conference. `Conference.mayReportProgress` shows who.";
const ACTION = { action: [Action, "The action."] } as const;

const PlanAction = mutationResult("planAction", "The action is planned.", ACTION, [InvalidInput, InvalidState]);

const ChangeAction = mutationResult("changeAction", "The action is changed.", ACTION, [InvalidInput, StaleVersion]);

const ReportProgress = mutationResult("reportProgress", "The progress is reported.", ACTION, [
  InvalidInput,
  InvalidState,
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
