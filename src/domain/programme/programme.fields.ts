import { Arg, Ctx, FieldResolver, Int, Resolver, Root } from "type-graphql";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { shareable } from "../../platform/graphql/sharing.js";
import { Conference } from "../conference/conference.entity.js";
import { participationIn } from "../conference/conference.loaders.js";
import { mayManage } from "../conference/conference.policy.js";
import { representedDelegation } from "../conference/delegations/delegation.policy.js";
import { admissionOf } from "../round-table/admission.policy.js";
import { AgendaItem } from "../round-table/agenda-items/agenda-item.entity.js";
import { RoundTable } from "../round-table/round-table.entity.js";
import { admittedRoundTables, roundTableById } from "../round-table/round-table.loaders.js";
import * as load from "./programme.loaders.js";
import { Sitting, SittingKind } from "./sitting.entity.js";

@Resolver(() => Conference)
export class ConferenceProgrammeResolver {
  @FieldResolver(() => [Sitting], {
    description:
      "The programme in the order of time: the sittings of the round tables to which the viewer is admitted, and those for everybody.",
  })
  async sittings(@Root() { id }: Conference, @Ctx() context: Context): Promise<Sitting[]> {
    const roundTables = await admittedRoundTables(context, id);
    const lists = await Promise.all([
      context.load(load.commonSittingsOf, id),
      ...roundTables.map((roundTable) => context.load(load.sittingsOf, roundTable.id)),
    ]);
    return lists.flat().sort(byTime);
  }

  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "The version of the programme, for `changeProgramme`. Null except for the secretariat, because it also changes with the sittings of other round tables.",
  })
  async programmeVersion(
    @Root() { id, programmeVersion }: Conference,
    @Ctx() context: Context,
  ): Promise<number | null> {
    return mayManage(await participationIn(context, id)) ? programmeVersion : null;
  }
}

const timeOf = ({ startsAt }: Sitting): number => startsAt?.getTime() ?? Infinity;

/** Sorts sittings by their start. Those without a time come last. */
export const byTime = (one: Sitting, other: Sitting): number =>
  timeOf(one) === timeOf(other) ? one.id.localeCompare(other.id) : timeOf(one) - timeOf(other);

@Resolver(() => RoundTable)
export class RoundTableProgrammeResolver {
  @FieldResolver(() => Boolean, {
    description:
      "Whether it is a drafting group, or some member delegation has no seat at it. The plenary is never private. `programmeFiles` leave private round tables out.",
  })
  isPrivate(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<boolean> {
    return context.load(load.arePrivate, id);
  }

  @shareable
  @FieldResolver(() => [Sitting], { description: "The sittings in the order of time." })
  sittings(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<Sitting[]> {
    return context.load(load.sittingsOf, id);
  }

  @shareable
  @FieldResolver(() => String, {
    nullable: true,
    description: "The meeting room of the present or next sitting, or of the last one; null if none is assigned.",
  })
  async room(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<string | null> {
    return (await context.load(load.nextSittingsOf, id))[0]?.room ?? null;
  }

  @shareable
  @FieldResolver(() => Date, {
    nullable: true,
    description: "The planned start of the present or next sitting, or of the last one; null if none is planned.",
  })
  async startsAt(@Root() { id }: RoundTable, @Ctx() context: Context): Promise<Date | null> {
    return (await context.load(load.nextSittingsOf, id))[0]?.startsAt ?? null;
  }
}

@Resolver(() => Sitting)
export class SittingResolver {
  @shareable
  @FieldResolver(() => String, {
    description:
      "The title in the given language, or in its original language if there is no translation. Without a title of its own, the sitting has that of the round table.",
  })
  async title(
    @Root() { title, titleTranslations, roundTableId }: Sitting,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
    @Ctx() context: Context,
  ): Promise<string> {
    if (title !== null) return textIn(locale, title, titleTranslations);
    const roundTable = (await context.load(roundTableById, roundTableId!))!;
    return textIn(locale, roundTable.title, roundTable.titleTranslations);
  }

  @shareable
  @FieldResolver(() => RoundTable, {
    nullable: true,
    description: "The round table that meets; null if there is none.",
  })
  roundTable(@Root() { roundTableId }: Sitting, @Ctx() context: Context): Promise<RoundTable | null> | null {
    return roundTableId === null ? null : context.load(roundTableById, roundTableId);
  }

  @shareable
  @FieldResolver(() => [AgendaItem], { description: "The agenda items that are planned for this sitting." })
  agendaItems(@Root() { id }: Sitting, @Ctx() context: Context): Promise<AgendaItem[]> {
    return context.load(load.agendaItemsOfSitting, id);
  }

  @FieldResolver(() => Boolean, {
    description:
      "Whether the viewer is expected: at sittings for everybody, at round tables where the viewer has a seat or a function, and where the viewer has a bilateral meeting. A MEETING with `bilateralTables` is only for those who meet there; a break, ceremony or reception with such tables is for everybody. The secretariat also sees the other sittings.",
  })
  async isMine(@Root() sitting: Sitting, @Ctx() context: Context): Promise<boolean> {
    const { roundTableId, kind, bilateralTables } = sitting;
    if (bilateralTables > 0 && kind === SittingKind.MEETING)
      return (await this.myBilateralTable(sitting, context)) !== null;
    if (roundTableId === null) return true;
    const admission = await admissionOf(context, roundTableId);
    return admission !== null && (admission.seat !== null || admission.roles.length > 0);
  }

  @FieldResolver(() => Int, {
    nullable: true,
    description:
      "The number of the table at which the viewer's delegation has a bilateral meeting; null if it has none. Only heads of delegation and alternates see it.",
  })
  async myBilateralTable(@Root() { id, conferenceId }: Sitting, @Ctx() context: Context): Promise<number | null> {
    const delegationId = await representedDelegation(context, conferenceId);
    const meeting = delegationId && (await context.load(load.bilateralMeetingIn, joinKey(delegationId, id)));
    return meeting ? meeting.tableNumber : null;
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemSittingResolver {
  @shareable
  @FieldResolver(() => Sitting, {
    nullable: true,
    description: "The sitting for which the item is planned; null if none is.",
  })
  sitting(@Root() { sittingId }: AgendaItem, @Ctx() context: Context): Promise<Sitting | null> | null {
    return sittingId === null ? null : context.load(load.sittingById, sittingId);
  }
}
