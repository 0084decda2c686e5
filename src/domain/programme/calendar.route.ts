import { endCompressed } from "../../platform/http/compression.js";
import { NotFound } from "../../platform/graphql/domain-errors.js";
import type { HttpRoute } from "../../platform/http/routes.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { CalendarService } from "./calendar.service.js";

/** The address from which calendar programs load a person's calendar. */
export const calendarRoute = (calendars: CalendarService): HttpRoute => ({
  method: "GET",
  path: "/calendar/:secret([\\w\\-]{32}).ics",
  access: "secret",
  parallelRequests: 4,
  handle: async ({ parameters }, response) => {
    const file = (await calendars.file(parameters["secret"]!)) ?? refuse(new NotFound());
    response
      .setHeader("Content-Type", "text/calendar; charset=utf-8")
      .setHeader("Content-Disposition", 'attachment; filename="personal-calendar.ics"')
      .setHeader("Cache-Control", "private, max-age=60")
      .setHeader("Vary", "Origin")
      .setHeader("Referrer-Policy", "no-referrer");
    await endCompressed(response, file);
  },
});
