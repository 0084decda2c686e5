import { Ctx, FieldResolver, Resolver } from "type-graphql";
import type { Context } from "../../platform/graphql/context.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import { input, mutation, mutationResult, NEW_SECRET, notRepeatable } from "../../platform/graphql/mutation.js";
import { currentViewer, type Viewer, viewerOf } from "../identity/viewer.policy.js";
import { ViewerObject } from "../identity/viewer.types.js";
import { CreateCalendarInput, DeleteCalendarInput } from "./calendar.inputs.js";
import type { CalendarService } from "./calendar.service.js";
import { calendarByAccount } from "./programme.loaders.js";

const CreateCalendar = mutationResult(
  "createCalendar",
  "The calendar was created.",
  {
    path: [
      String,
      "The path of the calendar on this server, for calendar programs. It is secret, can be read only in this response, and works as long as the access code with which the viewer has signed in.",
    ],
  },
  { only: [NotFound] },
);

const DeleteCalendar = mutationResult("deleteCalendar", "The viewer has no calendar any more.", {
  viewer: [ViewerObject, "The viewer."],
});

/** The calendar of a person: an address from which calendar programs load the sittings where the person is expected. */
@Resolver(() => ViewerObject)
export class CalendarResolver {
  constructor(private readonly calendars: CalendarService) {}

  @FieldResolver(() => Boolean, {
    description: "Whether the viewer has a calendar with a secret address. See `createCalendar`.",
  })
  async hasCalendar(@Ctx() context: Context): Promise<boolean> {
    return (await context.load(calendarByAccount, viewerOf(context).accountId)) !== null;
  }

  @notRepeatable(NEW_SECRET)
  @mutation(
    CreateCalendar,
    "Creates a calendar with the sittings where the viewer is expected, at a secret address. A moved sitting moves in the calendar too. An earlier address stops working.",
  )
  async createCalendar(
    @input(CreateCalendarInput) { conferenceId, locale }: CreateCalendarInput,
    @currentViewer viewer: Viewer,
  ) {
    const secret = await this.calendars.create(viewer, conferenceId, locale);
    return CreateCalendar.success({ path: `/calendar/${secret}.ics` });
  }

  @mutation(DeleteCalendar, "Deletes the viewer's calendar. Its address stops working at once.")
  async deleteCalendar(
    @input(DeleteCalendarInput) { conferenceId }: DeleteCalendarInput,
    @currentViewer viewer: Viewer,
  ) {
    await this.calendars.delete(viewer, conferenceId);
    return DeleteCalendar.success({ viewer: new ViewerObject(viewer) });
  }
}
