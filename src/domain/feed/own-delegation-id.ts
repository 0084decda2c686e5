import type { Context } from "../../platform/graphql/context.js";
import { admissionOf } from "../round-table/admission.policy.js";

export async function ownDelegationId(context: Context, roundTableId: string): Promise<string | undefined> {
  return (await admissionOf(context, roundTableId))?.seat?.delegationId;
}
