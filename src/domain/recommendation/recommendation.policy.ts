import type { Context } from "../../platform/graphql/context.js";
import { isAdmitted } from "../round-table/admission.policy.js";
import { shownRecommendationById } from "./recommendation.loaders.js";

/** Whether the viewer can read the text to which a row belongs. Nobody can read one that was removed. */
export async function mayReadTextOf(context: Context, row: { readonly recommendationId: string }): Promise<boolean> {
  const text = await context.load(shownRecommendationById, row.recommendationId);
  return text !== null && isAdmitted(context, text);
}
