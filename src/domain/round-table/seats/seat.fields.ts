import { Arg, Ctx, FieldResolver, Resolver, Root } from "type-graphql";
import type { Context } from "../../../platform/graphql/context.js";
import { Locale, textIn } from "../../../platform/graphql/locale.js";
import { shareable } from "../../../platform/graphql/sharing.js";
import { Conference } from "../../conference/conference.entity.js";
import { participationById } from "../../conference/conference.loaders.js";
import { Participation } from "../../conference/participation.entity.js";
import { Delegation } from "../../conference/delegations/delegation.entity.js";
import { delegationById } from "../../conference/delegations/delegation.loaders.js";
import { ViewerObject } from "../../identity/viewer.types.js";
import { AgendaItem } from "../agenda-items/agenda-item.entity.js";
import { Appointment } from "../chair/appointment.entity.js";
import { RoundTable } from "../round-table.entity.js";
import * as load from "../round-table.loaders.js";
import { Seat } from "./seat.entity.js";

@Resolver(() => Seat)
export class SeatResolver {
  @shareable
  @FieldResolver(() => Boolean, {
    description: "Whether a delegate of the delegation is checked in at this round table.",
  })
  async isPresent(@Root() seat: Seat, @Ctx() context: Context): Promise<boolean> {
    return seat.isPresentAfterMutation ?? context.load(load.seatPresence, seat.id);
  }

  @shareable
  @FieldResolver(() => Date, {
    nullable: true,
    description:
      "When the delegation first checked in at this round table; null if it never did. Corrected check-ins do not count.",
  })
  async firstCheckedInAt(@Root() seat: Seat, @Ctx() context: Context): Promise<Date | null> {
    return (await context.load(load.firstCheckInOf, seat.id))?.at ?? null;
  }

  @shareable
  @FieldResolver(() => Delegation, { description: "The delegation that has this seat." })
  async delegation(@Root() seat: Seat, @Ctx() context: Context): Promise<Delegation> {
    return (await context.load(delegationById, seat.delegationId))!;
  }
}

@Resolver(() => AgendaItem)
export class AgendaItemResolver {
  @shareable
  @FieldResolver(() => String, {
    description: "The title in the given language, or in its original language if there is no translation.",
  })
  title(
    @Root() item: AgendaItem,
    @Arg("locale", () => Locale, { nullable: true, description: "The language; the original language if omitted." })
    locale: Locale | null,
  ): string {
    return textIn(locale, item.title, item.titleTranslations);
  }

  @shareable
  @FieldResolver(() => RoundTable, { description: "The round table on whose agenda the item is." })
  async roundTable(@Root() item: AgendaItem, @Ctx() context: Context): Promise<RoundTable> {
    return (await context.load(load.roundTableById, item.roundTableId))!;
  }
}

@Resolver(() => Appointment)
export class AppointmentResolver {
  @shareable
  @FieldResolver(() => RoundTable, { description: "The round table." })
  async roundTable(@Root() appointment: Appointment, @Ctx() context: Context): Promise<RoundTable> {
    return (await context.load(load.roundTableById, appointment.roundTableId))!;
  }

  @shareable
  @FieldResolver(() => Participation, { description: "The person who has the function." })
  async participation(@Root() appointment: Appointment, @Ctx() context: Context): Promise<Participation> {
    return (await context.load(participationById, appointment.participationId))!;
  }
}

@Resolver(() => Conference)
export class ConferenceRoundTablesResolver {
  @FieldResolver(() => [RoundTable], { description: "The round tables to which the viewer is admitted, in order." })
  roundTables(@Root() conference: Conference, @Ctx() context: Context): Promise<RoundTable[]> {
    return load.admittedRoundTables(context, conference.id);
  }
}

@Resolver(() => ViewerObject)
export class ViewerRoundTablesResolver {
  @FieldResolver(() => [RoundTable], { description: "The round tables where the viewer is facilitator or vice-chair." })
  facilitatedRoundTables(@Root() viewer: ViewerObject, @Ctx() context: Context): Promise<RoundTable[]> {
    return context.load(load.roundTablesChairedBy, viewer.id);
  }
}
