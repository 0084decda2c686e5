import { Resolver } from "type-graphql";
import { InvalidInput } from "../../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult } from "../../../platform/graphql/mutation.js";
import { Conference } from "../../conference/conference.entity.js";
import { Region } from "../../conference/regions/region.entity.js";
import { currentViewer, type Viewer } from "../../identity/viewer.policy.js";
import { changeRegion, createRegion, removeRegion } from "./change-regions.js";
import { ChangeRegionInput, CreateRegionInput, RemoveRegionInput } from "./regions.inputs.js";
import { FOR_SECRETARIAT, REFUSALS } from "../structure-results.js";
import type { StructureService } from "../structure.service.js";

const CreateRegion = mutationResult(
  "createRegion",
  "The region was created.",
  { region: [Region, "The new region."] },
  REFUSALS,
);

const ChangeRegion = mutationResult("changeRegion", "The region was changed.", { region: [Region, "The region."] }, [
  InvalidInput,
]);

const RemoveRegion = mutationResult(
  "removeRegion",
  "The region was removed.",
  { conference: [Conference, "Its conference."] },
  REFUSALS,
);

/** Creating, changing and removing regions. */
@Resolver()
export class RegionMutations {
  constructor(private readonly structure: StructureService) {}

  @mutation(CreateRegion, `Creates a region, without delegations and without a round table. ${FOR_SECRETARIAT}`)
  async createRegion(@input(CreateRegionInput) input: CreateRegionInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Conference, input.conferenceId], async (change) =>
      CreateRegion.success({ region: await createRegion(change, input) }),
    );
  }

  @mutation(
    ChangeRegion,
    `Changes the names or the code of a region. A round table that has its name follows. ${FOR_SECRETARIAT}`,
  )
  async changeRegion(@input(ChangeRegionInput) input: ChangeRegionInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Region, input.regionId], async (change) =>
      ChangeRegion.success({ region: await changeRegion(change, input) }),
    );
  }

  @mutation(RemoveRegion, `Removes a region to which nothing belongs. ${FOR_SECRETARIAT}`)
  async removeRegion(@input(RemoveRegionInput) input: RemoveRegionInput, @currentViewer viewer: Viewer) {
    return this.structure.change(viewer, [Region, input.regionId], async (change) => {
      await removeRegion(change, input);
      return RemoveRegion.success({ conference: change.conference });
    });
  }
}
