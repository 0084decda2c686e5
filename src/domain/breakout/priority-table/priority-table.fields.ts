import { Arg, Ctx, FieldResolver, ID, Int, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { languageTag, Locale, textIn } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Region } from "../../conference/regions/region.entity.js";
import { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { loadRegionOf } from "../../round-table/load-region.js";
import { RoundTable, RoundTableKind } from "../../round-table/round-table.entity.js";
import { agendaItemById, agendaOf } from "../../round-table/round-table.loaders.js";
import { reportById, reportedTopicsOf } from "../breakout.loaders.js";
import { loadPriorityTable, loadTableOfItem, loadTableOutsideSplits } from "./priority-table.loaders.js";
import { PriorityReport, ReportedTopic } from "../reports/priority-report.entity.js";
import { PriorityRow, PriorityTable } from "./priority-table.types.js";
import { titleLocale } from "../title-locale.js";

@Resolver(() => RoundTable)
export class RoundTablePrioritiesResolver {
  @shareable
  @FieldResolver(() => PriorityTable, {
    nullable: true,
    description:
      "The priorities of all regions: those on the item under discussion if it was split by region, and otherwise those that were reported outside splits. Null unless this is the plenary.",
  })
  async priorityTable(
    @Root() { id, kind }: RoundTable,
    @Ctx() context: Context,
    @Arg("agendaItemId", () => ID, {
      nullable: true,
      description:
        "Chooses the table by its `agendaItem`: an item that was split, or null for the reports outside splits. Any other id gives null.",
    })
    agendaItemId?: string | null,
  ): Promise<PriorityTable | null> {
    if (kind !== RoundTableKind.PLENARY) return null;
    if (agendaItemId === undefined) return loadPriorityTable(context, id);
    if (agendaItemId === null) return loadTableOutsideSplits(context, id);
    const item = (await context.load(agendaOf, id)).find((other) => other.id === agendaItemId.toLowerCase());
    return item ? loadTableOfItem(context, item) : null;
  }

  @shareable
  @FieldResolver(() => [PriorityTable], {
    description:
      "All tables of the plenary that have a report: that of the reports outside splits, then one for each item that was split. Empty for other round tables.",
  })
  async priorityTables(@Root() { id, kind }: RoundTable, @Ctx() context: Context): Promise<PriorityTable[]> {
    if (kind !== RoundTableKind.PLENARY) return [];
    const ofItems = (await context.load(agendaOf, id)).map((item) => loadTableOfItem(context, item));
    const tables = await Promise.all([loadTableOutsideSplits(context, id), ...ofItems]);
    return tables.flatMap((table) => (table?.reports.length ? table : []));
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemPrioritiesResolver {
  @shareable
  @FieldResolver(() => PriorityTable, {
    nullable: true,
    description: "The priorities that the regions have reported on this item; null unless it was split by region.",
  })
  priorityTable(@Root() item: AgendaItem, @Ctx() context: Context): Promise<PriorityTable | null> {
    return loadTableOfItem(context, item);
  }
}

@Resolver(() => PriorityTable)
export class PriorityTableResolver {
  @shareable
  @FieldResolver(() => AgendaItem, {
    nullable: true,
    description: "The item that was split; null for the table of the reports outside splits.",
  })
  async agendaItem(@Root() { agendaItemId }: PriorityTable, @Ctx() context: Context): Promise<AgendaItem | null> {
    return agendaItemId === null ? null : context.load(agendaItemById, agendaItemId);
  }
}

@Resolver(() => PriorityReport)
export class PriorityReportResolver {
  @shareable
  @FieldResolver(() => String, {
    description:
      "The name of the region, or else of the round table, in the given language, or in its first language if it was not written in this one.",
  })
  name(@Root() report: PriorityReport, @titleLocale locale: Locale | null): string {
    return textIn(locale, report.name, report.nameTranslations);
  }

  @shareable
  @FieldResolver(() => Region, {
    nullable: true,
    description: "The region that reported; null if the round table has none.",
  })
  region(@Root() { roundTableId }: PriorityReport, @Ctx() context: Context): Promise<Region | null> {
    return loadRegionOf(context, roundTableId);
  }

  @shareable
  @FieldResolver(() => String, {
    description:
      "The question of the breakout, or else the title of its agenda item, in the given language, or in its first language if it was not written in this one.",
  })
  question(@Root() report: PriorityReport, @titleLocale locale: Locale | null): string {
    return textIn(locale, report.question, report.questionTranslations);
  }

  @shareable
  @FieldResolver(() => [ReportedTopic], { description: "The topics, the best rank first." })
  topics(@Root() report: PriorityReport, @Ctx() context: Context): Promise<ReportedTopic[]> {
    return context.load(reportedTopicsOf, report.id);
  }
}

@Resolver(() => ReportedTopic)
export class ReportedTopicResolver {
  @shareable
  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "The rank in the round table; null if nobody named the topic. Ties share a rank: 1, 2, 2, 4. A report by support has ranks without counts.",
  })
  async rank(@Root() { rank, count, reportId }: ReportedTopic, @Ctx() context: Context): Promise<number | null> {
    return count > 0 || (await context.load(reportById, reportId))!.isBySupport ? rank : null;
  }
  @shareable
  @FieldResolver(() => String, {
    description: "The title in the given language, or in its first language if it was not written in this one.",
  })
  title(@Root() topic: ReportedTopic, @titleLocale locale: Locale | null): string {
    return textIn(locale, topic.title, topic.titleTranslations);
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "What a machine had made of the title when it was reported. Null if there is nothing, or if a person has written the title in this language. Show that it is a machine's.",
  })
  machineTitle(
    @Root() { titleTranslations, machineTitles }: ReportedTopic,
    @Arg("locale", () => Locale, { description: "The language." }) locale: Locale,
  ): string | null {
    const tag = languageTag(locale);
    return titleTranslations[tag] === undefined ? (machineTitles[tag] ?? null) : null;
  }
}

@Resolver(() => PriorityRow)
export class PriorityRowResolver {
  @shareable
  @FieldResolver(() => String, {
    description: "The title in the given language, or in its first language if it was not written in this one.",
  })
  title(@Root() row: PriorityRow, @titleLocale locale: Locale | null): string {
    return textIn(locale, row.title, row.titleTranslations);
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description:
      "What a machine had made of the title when its topic was reported. Null if there is nothing, or if a person has written the title in this language. Show that it is a machine's.",
  })
  machineTitle(
    @Root() { title, titleTranslations, cells }: PriorityRow,
    @Arg("locale", () => Locale, { description: "The language." }) locale: Locale,
  ): string | null {
    const tag = languageTag(locale);
    if (titleTranslations[tag] !== undefined) return null;
    return cells.find((topic) => topic?.title === title && topic.machineTitles[tag])?.machineTitles[tag] ?? null;
  }
}
