import { Arg, Ctx, FieldResolver, ID, Query, Resolver, Root } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { guard, signedIn } from "../../platform/graphql/policy.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { isUuid } from "../../platform/kernel/ids.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn, regionById } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { Delegation } from "../conference/delegations/delegation.entity.js";
import { delegationById } from "../conference/delegations/delegation.loaders.js";
import { OPTIONAL_CONFERENCE, ownConferenceIds } from "../conference/own-conference-ids.js";
import { Participation } from "../conference/participation.entity.js";
import { Region } from "../conference/regions/region.entity.js";
import { isOnStaff } from "../identity/functions.policy.js";
import { admissionOf, viewerRoleIn } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { agendaItemById } from "../round-table/round-table.loaders.js";

const regionsOf = rowsBy(Region, "conferenceId", { orderBy: "id" });
const roundTableOfRegion = rowBy(RoundTable, "regionId");
const delegationsOfRegion = rowsBy(Delegation, "regionId", { where: "withdrawn_at IS NULL", orderBy: "position" });

const staffOf = rowsBy(Participation, "conferenceId", {
  where: `api_token_id IS NULL AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = participation.id)
    AND NOT EXISTS (SELECT FROM personal_data_record WHERE subject_id = participation.id AND kind = 'PERSON_ANONYMISED')
    AND ${isOnStaff("participation")}`,
  orderBy: "id",
});

const ID_ARGUMENT = { description: "Identifier." };

@Resolver(() => Conference)
export class ConferenceStructureResolver {
  @guard(signedIn)
  @Query(() => Region, {
    nullable: true,
    description: "One region; null if it does not exist or the viewer does not take part in its conference.",
  })
  async region(@Arg("id", () => ID, ID_ARGUMENT) id: string, @Ctx() context: Context): Promise<Region | null> {
    const region = isUuid(id) ? await context.load(regionById, id.toLowerCase()) : null;
    return region && (await participationIn(context, region.conferenceId)) && region;
  }

  @guard(signedIn)
  @Query(() => Delegation, {
    nullable: true,
    description:
      "One delegation, also one that has left; null if it does not exist or the viewer does not take part in its conference.",
  })
  async delegation(@Arg("id", () => ID, ID_ARGUMENT) id: string, @Ctx() context: Context): Promise<Delegation | null> {
    const delegation = isUuid(id) ? await context.load(delegationById, id.toLowerCase()) : null;
    return delegation && (await participationIn(context, delegation.conferenceId)) && delegation;
  }

  @guard(signedIn)
  @Query(() => AgendaItem, {
    nullable: true,
    description: "One agenda item; null if it does not exist or the viewer is not admitted to its round table.",
  })
  async agendaItem(@Arg("id", () => ID, ID_ARGUMENT) id: string, @Ctx() context: Context): Promise<AgendaItem | null> {
    const item = isUuid(id) ? await context.load(agendaItemById, id.toLowerCase()) : null;
    return item && (await viewerRoleIn(context, item.roundTableId)) && item;
  }

  @shareable
  @FieldResolver(() => [Region], { description: "The regions in the order of their creation, at most 50." })
  regions(@Root() { id }: Conference, @Ctx() context: Context): Promise<Region[]> {
    return context.load(regionsOf, id);
  }

  @FieldResolver(() => [Participation], {
    nullable: true,
    description:
      "The secretariat, the credentials officers, the translators and everybody with an appointment, in the order of their enrolment. Null unless the viewer belongs to the secretariat.",
  })
  async staff(@Root() { id }: Conference, @Ctx() context: Context): Promise<Participation[] | null> {
    return mayManage(await participationIn(context, id)) ? context.load(staffOf, id) : null;
  }
}

@Resolver(() => Region)
export class RegionStructureResolver {
  @guard(signedIn)
  @Query(() => [Region], { description: "The regions of a conference in the order of their creation, at most 50." })
  async regions(
    @Arg("conferenceId", () => ID, OPTIONAL_CONFERENCE) conferenceId: string | null,
    @Ctx() context: Context,
  ): Promise<Region[]> {
    const ids = await ownConferenceIds(context, conferenceId);
    return (await Promise.all(ids.map((id) => context.load(regionsOf, id)))).flat();
  }

  @shareable
  @FieldResolver(() => [Delegation], { description: "Its delegations, in the order of `Conference.delegations`." })
  delegations(@Root() { id }: Region, @Ctx() context: Context): Promise<Delegation[]> {
    return context.load(delegationsOfRegion, id);
  }

  @FieldResolver(() => RoundTable, {
    nullable: true,
    description: "Its round table; null if it has none or the viewer is not admitted to it.",
  })
  async roundTable(@Root() { id }: Region, @Ctx() context: Context): Promise<RoundTable | null> {
    const roundTable = await context.load(roundTableOfRegion, id);
    return roundTable && (await admissionOf(context, roundTable.id)) && roundTable;
  }
}
