import { arrangeMeetings, requestMeetings } from "../bilaterals.js";
import { type Locale, textIn } from "../phrases.js";
import { SeededRandom } from "../random.js";
import type { Simulation } from "../simulation.js";
import { FOLLOW_UP_ACTION } from "./script.js";
import { VISITORS_DELEGATION } from "./sitting.js";

interface FollowUp {
  readonly conference: {
    followUp: readonly { conclusions: readonly { id: string; actions: { edges: unknown[] } }[] }[];
  };
}

const MEETING_COUNT = 12;
const ACTION_COUNT = 40;

/** Fills the pages around the sittings: bilateral meetings with their tables, and the follow-up of the first edition. */
export async function playYear(
  simulation: Simulation,
  conferenceId: string,
  delegationIds: ReadonlyMap<string, string>,
  locale: Locale,
): Promise<void> {
  const random = new SeededRandom(1);
  const others = random.shuffled([...delegationIds.keys()].filter((ref) => ref !== VISITORS_DELEGATION).sort());
  const meetings = others.slice(0, MEETING_COUNT).map((who, index) => ({
    who,
    other: index < 2 ? VISITORS_DELEGATION : others[MEETING_COUNT + index]!,
    after: 0,
    isMust: false,
    response: "ACCEPTS" as const,
  }));
  await requestMeetings(simulation, meetings, delegationIds);
  await reportProgress(simulation, conferenceId, [VISITORS_DELEGATION, ...others.slice(0, ACTION_COUNT)], locale);
  await arrangeMeetings(simulation, conferenceId);
}

/** Actions belong to the series, so only the first meeting plans them. */
async function reportProgress(
  simulation: Simulation,
  id: string,
  countries: readonly string[],
  locale: Locale,
): Promise<void> {
  const found = await simulation.query<FollowUp>(simulation.person("secretariat"), "DemoFollowUp", { id });
  const conclusion = found?.conference.followUp.flatMap(({ conclusions }) => conclusions)[0];
  if (!conclusion || conclusion.actions.edges.length > 0) return;
  for (const [index, who] of countries.entries()) {
    const head = simulation.head(who);
    const input = { conclusionId: conclusion.id, text: textIn(FOLLOW_UP_ACTION, locale) };
    const planned = await simulation.mutate<{ action: { id: string } }>(head, "PlanAction", input);
    const status = ["IN_PROGRESS", "DONE", null, "DONE"][index % 4];
    if (planned && status)
      await simulation.mutate(head, "ReportProgress", { actionId: planned.action.id, status, audience: "ALL" });
  }
}
