import type { Context } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { participationById } from "../conference/conference.loaders.js";
import { SpokenEntry } from "./spoken-entry.entity.js";

export const spokenEntryById = rowBy(SpokenEntry, "id");

/** The current entries on each subject, oldest first. */
export const spokenEntriesOn = rowsBy(SpokenEntry, "subjectId", { where: "state = 'CURRENT'", orderBy: "entered_at" });

/** The options of the field that `loadEnteredBy` resolves. */
export const ENTERED_BY = {
  nullable: true,
  description: "The name of the member of staff who entered it for the delegation; null if the delegation sent it.",
};

export async function loadEnteredBy(context: Context, subjectId: string, delegationId: string): Promise<string | null> {
  const entries = await context.load(spokenEntriesOn, subjectId);
  const own = entries.find((entry) => entry.delegationId === delegationId);
  return own ? loadTypist(context, own) : null;
}

export async function loadTypist(context: Context, { enteredById }: SpokenEntry): Promise<string> {
  return (await context.load(participationById, enteredById))!.displayName;
}
