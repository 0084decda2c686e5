import { type Context, joinKey } from "../../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../../platform/graphql/row-loaders.js";
import { isUuid } from "../../../platform/kernel/ids.js";
import { PrivateDraft, PrivateDraftVersion } from "./private-draft.entity.js";
import { mayReadDraft } from "./private-draft.policy.js";

export const privateDraftById = rowBy(PrivateDraft, "id", { where: "ended_at IS NULL" });

export const privateDraftsAt = rowsBy(PrivateDraft, "roundTableId", { where: "ended_at IS NULL", orderBy: "id" });

const versionByNumber = rowBy(PrivateDraftVersion, ["draftId", "number"]);

/** Returns null if there is no such draft, or the viewer may not read it. */
export async function loadOwnDraft(context: Context, id: string): Promise<PrivateDraft | null> {
  const draft = isUuid(id) ? await context.load(privateDraftById, id.toLowerCase()) : null;
  return draft && (await mayReadDraft(context, draft)) ? draft : null;
}

/** Returns null if the draft has ended since it was read. */
export function loadDraftVersion(context: Context, { id, version }: PrivateDraft): Promise<PrivateDraftVersion | null> {
  return context.load(versionByNumber, joinKey(id, String(version)));
}
