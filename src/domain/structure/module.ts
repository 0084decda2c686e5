import { AdministrationService } from "../conference-import/administration.service.js";
import { ConferenceLoader } from "../conference-import/conference-loader.service.js";
import type { DomainModule } from "../domain-module.js";
import { ConferenceDetailsMutations } from "./conference/conference-details.mutations.js";
import { Consequences } from "./consequences.types.js";
import { CreateConferenceService } from "./conference/create-conference.service.js";
import { DelegationMutations } from "./delegations/delegations.mutations.js";
import { notifySecondPeople } from "./staff/notify-second-people.js";
import { RegionMutations } from "./regions/regions.mutations.js";
import { ConferenceReopeningResolver, RoundTableReopeningResolver } from "./reopening/reopening.fields.js";
import { RoundTableStructureMutations } from "./round-tables/round-tables.mutations.js";
import { StaffMutations } from "./staff/staff.mutations.js";
import { publishConferenceChange } from "./conference/publish-conference-change.js";
import * as structureEvents from "./structure.events.js";
import { ConferenceStructureResolver, RegionStructureResolver } from "./structure.fields.js";
import { StructureService } from "./structure.service.js";

/**
 * What was decided before a change keeps its voters, numbers and rules. What was never used is removed; the rest ends.
 *
 * A seat has a beginning and an end, and a delegation that returns gets a new one. Seats cannot change between the
 * opening of a ballot and its declaration, so the time of the opening selects those of the recount.
 *
 * A change locks the structure, then all round tables, then the conference, also in a dry run. Locking only those
 * concerned is not enough: a new country renumbers the others, which locks their rows against votes anywhere. The audit
 * trail keeps hashes of the structure and no names, because names may have to be corrected.
 */
export const structureModule: DomainModule = {
  events: [structureEvents],
  hooks: { onConferenceChange: publishConferenceChange, onAppointment: notifySecondPeople },
  resultFields: {
    "AddDelegationsSuccess.consequences": () => new Consequences(),
    "ChangeConferenceSuccess.consequences": () => new Consequences(),
    "ChangeDelegationSuccess.consequences": () => new Consequences(),
    "ChangeRulesSuccess.consequences": () => new Consequences(),
    "ChangeSeatsSuccess.consequences": () => new Consequences(),
    "RemoveStaffSuccess.consequences": () => new Consequences(),
    "WithdrawDelegationSuccess.consequences": () => new Consequences(),
    "CreateConferenceSuccess.accessCode": () => null,
  },
  resultSignIns: {
    CreateConferenceSuccess: (context, _, ids: { conference: string }, info) =>
      context.services.get(CreateConferenceService).signInIfAsked(context, ids.conference, info),
  },
  create({ transactions, keys, codes, signIns, hooks }) {
    const structure = new StructureService(transactions, codes, hooks);
    const conferences = new CreateConferenceService(
      transactions,
      new ConferenceLoader(transactions, codes, hooks),
      new AdministrationService(transactions, keys),
      signIns,
    );
    return {
      resolvers: [
        new ConferenceDetailsMutations(structure, conferences),
        new RegionMutations(structure),
        new DelegationMutations(structure),
        new RoundTableStructureMutations(structure),
        new StaffMutations(structure),
        new ConferenceStructureResolver(),
        new RegionStructureResolver(),
        new ConferenceReopeningResolver(),
        new RoundTableReopeningResolver(),
      ],
      services: [conferences],
    };
  },
};
