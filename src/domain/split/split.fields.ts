import { Ctx, Field, FieldResolver, ObjectType, Query, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { languageTag } from "../../platform/graphql/locale.js";
import { guard, inherited, signedIn } from "../../platform/graphql/policy.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { loadRegionsThatMet } from "../breakout/priority-table/regions-that-met.js";
import { Conference } from "../conference/conference.entity.js";
import { Region } from "../conference/regions/region.entity.js";
import { inAllLanguages, LocalizedName } from "../conference/regions/region.fields.js";
import { SUGGESTED_REGIONS } from "../conference/regions/suggested-regions.rules.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { nextSittingsOf } from "../programme/programme.loaders.js";
import { admissionOf } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import {
  agendaItemById,
  agendaOf,
  copiesOfItem,
  openPlenaryOf,
  roundTableById,
} from "../round-table/round-table.loaders.js";
import { meetingOfRegion, ownRoundTableId } from "./split.loaders.js";

@ObjectType({ description: "A region that Rotunda suggests. It is not the official region of any organisation." })
@guard(inherited)
@shareable
export class SuggestedRegion {
  @Field(() => String, { description: "The code that the region gets, for example AFRICA." })
  code!: string;

  @Field(() => [LocalizedName], { description: "The name in each language that Rotunda supports." })
  names!: LocalizedName[];

  @Field(() => [String], { description: "The ISO 3166-1 alpha-2 codes of its countries." })
  countryCodes!: readonly string[];
}

@Resolver()
export class SuggestedRegionsResolver {
  @guard(signedIn)
  @Query(() => [SuggestedRegion], {
    description: "The five regions that splitByRegion creates by default for a conference without regions.",
  })
  suggestedRegions(): SuggestedRegion[] {
    return SUGGESTED_REGIONS.map(({ code, names, countryCodes }) => ({
      code,
      names: inAllLanguages((locale) => names[languageTag(locale)]),
      countryCodes,
    }));
  }
}

@Resolver(() => Conference)
export class ConferenceSplitResolver {
  @FieldResolver(() => RoundTable, {
    nullable: true,
    description:
      "Where the viewer belongs now: the viewer's region while it takes part in a split, and otherwise the plenary; null without admission to either. The secretariat stays in the plenary. Query it after a `SplitChangedEvent`, and after an interruption.",
  })
  async myRoundTable(@Root() { id }: Conference, @Ctx() context: Context): Promise<RoundTable | null> {
    const roundTableId = await context.load(ownRoundTableId, joinKey(viewerOf(context).accountId, id));
    return roundTableId === null ? null : context.load(roundTableById, roundTableId);
  }
}

@Resolver(() => Region)
export class RegionSplitResolver {
  @shareable
  @FieldResolver(() => Boolean, { description: "Whether the region takes part in a split that is running." })
  async isMeeting(@Root() { id }: Region, @Ctx() context: Context): Promise<boolean> {
    return (await context.load(meetingOfRegion, id)) !== null;
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "Where the region meets during a split: the `room` of its round table. Otherwise null.",
  })
  async meetingRoom(@Root() { id }: Region, @Ctx() context: Context): Promise<string | null> {
    const roundTable = await context.load(meetingOfRegion, id);
    return roundTable && ((await context.load(nextSittingsOf, roundTable.id))[0]?.room ?? null);
  }
}

@Resolver(() => RoundTable)
export class RoundTableSplitResolver {
  @shareable
  @FieldResolver(() => AgendaItem, {
    nullable: true,
    description:
      "While the regions meet: for the plenary the item that was split, and for a region that takes part its copy of that item. Otherwise null.",
  })
  async splitItem(@Root() { splitItemId }: RoundTable, @Ctx() context: Context): Promise<AgendaItem | null> {
    return splitItemId === null ? null : context.load(agendaItemById, splitItemId);
  }

  @shareable
  @FieldResolver(() => Date, {
    nullable: true,
    description:
      "When the regions are expected back, which is the plenary's `resumesAt`; null if no time is set, and whenever `splitItem` is null.",
  })
  async splitEndsAt(@Root() { splitItemId, conferenceId }: RoundTable, @Ctx() context: Context): Promise<Date | null> {
    return splitItemId === null ? null : ((await context.load(openPlenaryOf, conferenceId))?.resumesAt ?? null);
  }

  @shareable
  @FieldResolver(() => Boolean, {
    description:
      "Whether its agenda has copies from splits and nothing else. Such a round table waits for the next split while it is SUSPENDED, and closes with the conference.",
  })
  async meetsOnlyInSplits(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<boolean> {
    const items = await context.load(agendaOf, id);
    return items.length > 0 && items.every(({ plenaryItemId }) => plenaryItemId !== null);
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemSplitResolver {
  @FieldResolver(() => [AgendaItem], {
    description:
      "The copies of this item of the plenary on which regions work or have worked, in the order of their round tables. It has only those of round tables to which the viewer is admitted.",
  })
  async regionalItems(@Root() { id }: AgendaItem, @Ctx() context: Context): Promise<AgendaItem[]> {
    const copies = await context.load(copiesOfItem, id);
    const admissions = await Promise.all(copies.map(({ roundTableId }) => admissionOf(context, roundTableId)));
    return copies.filter((_, index) => admissions[index] !== null);
  }

  @shareable
  @FieldResolver(() => [Region], {
    description:
      "The regions that took part in any split on this item of the plenary, also those that brought nothing back, in the order of their round tables. It is empty until the first return.",
  })
  regionsThatMet(@Root() item: AgendaItem, @Ctx() context: Context): Promise<Region[]> {
    return loadRegionsThatMet(context, item);
  }
}
