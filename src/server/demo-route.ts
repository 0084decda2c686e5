import type { DemoLanguage } from "../extensions/rehearsal/demo/live-demo-files.rules.js";
import { RequestError } from "../platform/graphql/errors.js";
import type { OriginCheck } from "../platform/http/cors.js";
import type { HttpRoute } from "../platform/http/routes.js";
import { sendJson } from "../platform/http/send-json.js";
import { type DemoMeeting, VISITED_FACILITATOR } from "./demo-meeting.js";

/** The person that a visitor plays in each role. The hall screens have codes that the chair has issued. */
const PEOPLE: Readonly<Record<string, string>> = {
  chair: "facilitator-plenary",
  facilitator: VISITED_FACILITATOR,
  delegate: "head-zm",
  secretariat: "secretariat",
};

/** The addresses of the demo's live meeting. They give an access code to anybody, so only servers with demo data have them. */
export const demoRoutes = (meeting: DemoMeeting, allowsOrigin: OriginCheck): HttpRoute[] => [
  entranceRoute(meeting, allowsOrigin),
  meetingRoute(meeting),
];

function entranceRoute(meeting: DemoMeeting, allowsOrigin: OriginCheck): HttpRoute {
  return {
    method: "POST",
    path: "/demo/:role(chair|facilitator|delegate|secretariat|hall|plenary-hall)/:language(ar|en|fr|es)?",
    access: "public",
    parallelRequests: Infinity,
    handle: async ({ message, parameters: { role, language } }, response) => {
      // A page of any site can send a POST without a body, even if it may not read the response.
      if (!allowsOrigin(message)) throw new RequestError("FORBIDDEN", "Pages of this origin may not enter the demo.");
      const ref = PEOPLE[role!];
      const entered = await meeting.enter(ref, language as DemoLanguage | undefined);
      const { conferenceId, plenaryId, visitedId, isSplit, people, hallCode, plenaryHallCode } = entered;
      const accessCode = ref ? people[ref]!.accessCode : role === "hall" ? hallCode : plenaryHallCode;
      sendJson(response, 200, { accessCode, conferenceId, roundTableId: visitedId, plenaryId, isSplit });
    },
  };
}

/** A tab stays signed in to its meeting after a restart. Here it learns that nobody plays that meeting any more. */
function meetingRoute(meeting: DemoMeeting): HttpRoute {
  return {
    method: "GET",
    path: "/demo/meeting",
    access: "public",
    parallelRequests: Infinity,
    handle: async (_, response) => sendJson(response, 200, { plenaryId: await meeting.plenaryId() }),
  };
}
