import type { Context } from "../../platform/graphql/context.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { participationsOf } from "./conference.loaders.js";

/** The options of the argument `conferenceId` of a list at the root. */
export const OPTIONAL_CONFERENCE = {
  nullable: true,
  description:
    "The conference; if omitted, the one that the viewer's access code or API token opens. The list is empty if the viewer does not take part in it. An administrator of the server takes part in none.",
} as const;

/** Returns the ids of the conferences in which the viewer takes part; of these only `wantedId`, if it is given. */
export async function ownConferenceIds(context: Context, wantedId: string | null | undefined): Promise<string[]> {
  const participations = await context.load(participationsOf, viewerOf(context).accountId);
  return participations
    .map(({ conferenceId }) => conferenceId)
    .filter((id) => wantedId == null || id === wantedId.toLowerCase());
}
