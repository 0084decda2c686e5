import { Resolver } from "type-graphql";
import { InvalidInput, InvalidState } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer } from "../identity/viewer.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { NotPresent, RoundTableNotOpen } from "../round-table/round-table.errors.js";
import { FOR_SECRETARIAT, REFUSALS } from "../structure/structure-results.js";
import type { StructureService } from "../structure/structure.service.js";
import type { ChairCallService } from "./chair-call.service.js";
import { changeSplit } from "./change-split.js";
import { returnToPlenary } from "./return-to-plenary.js";
import { splitByRegion } from "./split-by-region.js";
import { CallChairInput, ChangeSplitInput, ReturnToPlenaryInput, SplitByRegionInput } from "./split.inputs.js";

const SplitByRegion = mutationResult(
  "splitByRegion",
  "The regions are meeting.",
  { agendaItem: [AgendaItem, "The item of the plenary. Its `regionalItems` lead to the regions."] },
  [...REFUSALS, RoundTableNotOpen],
);

const ChangeSplit = mutationResult(
  "changeSplit",
  "The split is as requested.",
  { agendaItem: [AgendaItem, "The item of the plenary."] },
  [...REFUSALS, RoundTableNotOpen],
);

const CallChair = mutationResult(
  "callChair",
  "The call stands, or is cleared.",
  { roundTable: [RoundTable, "The round table, with its `chairCalls`."] },
  [InvalidInput, InvalidState, NotPresent],
);

const ReturnToPlenary = mutationResult(
  "returnToPlenary",
  "The regions are not meeting on this item.",
  { agendaItem: [AgendaItem, "The item of the plenary, with the regions' `priorityTable` and texts."] },
  [...REFUSALS, RoundTableNotOpen],
);

/** Sending the plenary into its regions, and bringing everybody back. */
@Resolver()
export class SplitMutations {
  constructor(
    private readonly structure: StructureService,
    private readonly calls: ChairCallService,
  ) {}

  @mutation(
    SplitByRegion,
    `Suspends the open plenary and lets each region meet on one of its items. It creates the regions and round tables that are missing, gives the plenary's observers a seat in their region unless it has items of its own, checks people in there, copies the item and asks for ideas. It is refused while one of these round tables has an undeclared ballot. For the item that is split already, it changes nothing, and refuses \`minutes\`: use changeSplit. ${FOR_SECRETARIAT}`,
  )
  async splitByRegion(@input(SplitByRegionInput) input: SplitByRegionInput, @currentViewer viewer: Viewer) {
    const agendaItem = await this.structure.change(viewer, [AgendaItem, input.agendaItemId], (change) =>
      splitByRegion(change, input),
    );
    return SplitByRegion.success({ agendaItem });
  }

  @mutation(
    ChangeSplit,
    `Corrects the question of all regions, sets or removes the time limit, or starts the regions that have gained members. It is refused unless the regions are meeting on this item. ${FOR_SECRETARIAT}`,
  )
  async changeSplit(@input(ChangeSplitInput) input: ChangeSplitInput, @currentViewer viewer: Viewer) {
    const agendaItem = await this.structure.change(viewer, [AgendaItem, input.agendaItemId], (change) =>
      changeSplit(change, input),
    );
    return ChangeSplit.success({ agendaItem });
  }

  @mutation(
    CallChair,
    "Calls the chair to a region during a split, offers to lead it, or clears the call. Whoever is checked in for a delegation with a seat may call, and staff may clear any call. A call ends with the split, and an offer when a vice-chair or a facilitator is appointed.",
  )
  async callChair(@input(CallChairInput) input: CallChairInput, @currentViewer viewer: Viewer) {
    return CallChair.success({ roundTable: await this.calls.call(viewer, input) });
  }

  @mutation(
    ReturnToPlenary,
    `Ends a split and resumes the plenary. It closes the regions' ideas and rankings, reports their priorities, forwards their adopted texts and checks people in at the plenary. Undecided texts stay in their regions. It is refused while a region has an undeclared ballot or a proposal to annul one on an adopted text, and changes nothing for an item that is not split. ${FOR_SECRETARIAT}`,
  )
  async returnToPlenary(@input(ReturnToPlenaryInput) input: ReturnToPlenaryInput, @currentViewer viewer: Viewer) {
    const agendaItem = await this.structure.change(viewer, [AgendaItem, input.agendaItemId], (change) =>
      returnToPlenary(change, input),
    );
    return ReturnToPlenary.success({ agendaItem });
  }
}
