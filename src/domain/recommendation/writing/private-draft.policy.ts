import type { Context } from "../../../platform/graphql/context.js";
import { type Admission, admissionOf, viewerRoleOf } from "../../round-table/admission.policy.js";
import type { PrivateDraft } from "./private-draft.entity.js";

/** The secretariat reads no draft of a delegation, because its members could add themselves to any delegation. */
export function isOwnDraft(admission: Admission | null, { delegationId }: Pick<PrivateDraft, "delegationId">): boolean {
  if (!admission) return false;
  if (delegationId === null) return viewerRoleOf(admission) === "STAFF";
  return !admission.isSecretariat && admission.seat?.delegationId === delegationId;
}

/** An API token reads no draft, although it has the role of the secretariat. */
export async function mayReadDraft(context: Context, draft: PrivateDraft): Promise<boolean> {
  return !context.principal?.apiToken && isOwnDraft(await admissionOf(context, draft.roundTableId), draft);
}
