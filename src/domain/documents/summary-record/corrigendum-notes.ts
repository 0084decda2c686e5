import type { Context } from "../../../platform/graphql/context.js";
import { CorrigendumState } from "../../corrigenda/corrigendum.enums.js";
import { corrigendaOf, loadNumberedChanges } from "../../corrigenda/corrigendum.loaders.js";
import type { Corrigendum } from "../../corrigenda/corrigendum.types.js";
import { loadOriginCorrigenda } from "../../corrigenda/origin-corrigenda.js";
import { type Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { recommendationsOfItem } from "../../recommendation/recommendation.loaders.js";
import type { AgendaItem } from "../../round-table/agenda-items/agenda-item.entity.js";
import { notesOn } from "../contents/corrigenda.js";
import type { Wording } from "../wording.js";

/** Returns the sentences about the corrigenda to the texts of an item, and to those from which they come. */
export async function corrigendumNotes(context: Context, wording: Wording, item: AgendaItem): Promise<string[]> {
  const texts = (await context.load(recommendationsOfItem, item.id)).filter(
    ({ state }) => state !== RecommendationState.MERGED,
  );
  return (await Promise.all(texts.map((text) => notesOnText(context, wording, text)))).flat();
}

async function notesOnText(context: Context, wording: Wording, text: Recommendation): Promise<string[]> {
  const { symbol } = text;
  const [ofOrigins, own] = await Promise.all([
    loadOriginCorrigenda(context, text),
    context.load(corrigendaOf, text.id),
  ]);
  const describe = async (one: Corrigendum): Promise<string[]> =>
    notesOn({ ...one, changes: await loadNumberedChanges(context, one) }, wording);
  const notes: string[] = [];
  for (const { corrigendum, isMissing } of ofOrigins) {
    notes.push(wording.text("corrigendum.ofOrigin", { symbol }), ...(await describe(corrigendum)));
    if (isMissing) notes.push(wording.text("corrigendum.missing", { symbol }));
  }
  for (const one of own.filter(({ state }) => state === CorrigendumState.ISSUED)) {
    notes.push(...(await describe(one)));
    if (!one.isInForce) notes.push(wording.text("corrigendum.annulled", { symbol }));
  }
  return notes;
}
