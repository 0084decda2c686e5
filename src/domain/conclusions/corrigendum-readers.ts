import type { Context } from "../../platform/graphql/context.js";
import { participationIn } from "../conference/conference.loaders.js";
import type { Corrigendum } from "../corrigenda/corrigendum.types.js";
import { loadPrintedText } from "../corrigenda/shown-text.loaders.js";
import { lineageOf } from "../forwarding/lineage.loaders.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { viewerRoleIn } from "../round-table/admission.policy.js";
import { roundTableById } from "../round-table/round-table.loaders.js";
import { conclusionsOf } from "./conclusions.loaders.js";

/** Returns the corrigenda of a text that the conclusions show. Draft translations are not part of them. */
export async function loadConformedCorrigenda(context: Context, text: Recommendation): Promise<Corrigendum[]> {
  const shown = await loadPrintedText(context, text);
  return shown?.stored.corrigenda.filter(({ locale }) => shown.language(locale).isPrinted) ?? [];
}

/** Whether the viewer can read a corrigendum beside the plenary's copy of its text, or in the conclusions. */
export async function isShownElsewhere(context: Context, corrigendum: Corrigendum): Promise<boolean> {
  const { id, isInForce, recommendationId, roundTableId } = corrigendum;
  const { conferenceId } = (await context.load(roundTableById, roundTableId))!;
  if (!isInForce || !(await participationIn(context, conferenceId))) return false;
  const [copy] = (await context.load(lineageOf, recommendationId)).descendants;
  if (copy) return (await viewerRoleIn(context, copy.roundTableId)) !== null;
  const conclusion = (await context.load(conclusionsOf, conferenceId)).find((one) => one.id === recommendationId);
  return !!conclusion && (await loadConformedCorrigenda(context, conclusion)).some((one) => one.id === id);
}
