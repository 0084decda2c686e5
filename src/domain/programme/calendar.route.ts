import { NotFound } from "../../platform/graphql/domain-errors.js";
import type { HttpRoute } from "../../platform/http/routes.js";
import { refuse } from "../../platform/kernel/refusal.js";
import type { CalendarService } from "./calendar.service.js";

/** The address from which calendar programs load a person's calendar. */
export const calendarRoute = (calendars: CalendarService): HttpRoute => ({
  method: "GET",
  path: /^\/calendar\/(?<secret>[\w-]{32})\.ics$/,
  template: "/calendar/{secret}.ics",
  access: "secret",
  parallelRequests: 4,
  handle: async ({ parameters }, response) => {
    const file = (await calendars.file(parameters["secret"]!)) ?? refuse(new NotFound());
    response
      .writeHead(200, {
        "Content-Type": "text/calendar; charset=utf-8",
        "Content-Disposition": 'attachment; filename="programme.ics"',
        "Cache-Control": "private, max-age=60",
        "Referrer-Policy": "no-referrer",
        "X-Content-Type-Options": "nosniff",
      })
      .end(file);
  },
});
