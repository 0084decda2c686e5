import type { Context } from "../../platform/graphql/context.js";
import { participationIn } from "./conference.loaders.js";
import type { Participation } from "./participation.entity.js";

/** A conference and its programme are visible to all its participants. */
export function mayRead(participation: Participation | null): participation is Participation {
  return participation !== null;
}

export function mayManage(participation: Participation | null): participation is Participation {
  return participation?.isSecretariat === true;
}

/** Whether the viewer takes part in the conference of a row. */
export async function takesPart(context: Context, row: { readonly conferenceId: string }): Promise<boolean> {
  return mayRead(await participationIn(context, row.conferenceId));
}

/** Whether the viewer belongs to the secretariat of a row's conference. */
export async function manages(context: Context, row: { readonly conferenceId: string } | null): Promise<boolean> {
  return row !== null && mayManage(await participationIn(context, row.conferenceId));
}
