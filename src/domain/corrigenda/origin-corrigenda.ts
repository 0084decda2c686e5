import type { Context } from "../../platform/graphql/context.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { correctedOriginsOf, findInCopy, isUncorrected } from "./copies.js";
import { corrigendaOf, inForce } from "./corrigendum.loaders.js";
import type { Corrigendum, OriginCorrigendum } from "./corrigendum.types.js";
import { readShownText } from "./shown-text.js";

/** Returns the corrigenda of the origins of a text, except those that a corrigendum of its own repeats completely. */
export async function loadOriginCorrigenda(context: Context, text: Recommendation): Promise<OriginCorrigendum[]> {
  const originIds = await context.load(correctedOriginsOf, text.id);
  if (originIds.length === 0) return [];
  const [own, ...ofOrigins] = await Promise.all([text.id, ...originIds].map((id) => context.load(corrigendaOf, id)));
  const repeated = new Set(inForce(own!).map(({ originId }) => originId));
  const corrigenda = inForce(ofOrigins.flat()).filter(({ id, isLeftBehind }) => isLeftBehind || !repeated.has(id));
  const missing = await findMissing(
    context,
    text,
    corrigenda.filter(({ isLeftBehind }) => isLeftBehind),
  );
  return corrigenda.map((corrigendum) => ({ corrigendum, isMissing: missing.includes(corrigendum) }));
}

async function findMissing(context: Context, text: Recommendation, left: Corrigendum[]): Promise<Corrigendum[]> {
  if (left.length === 0) return [];
  return context.reader.read(async (tx) => {
    const copy = await readShownText(tx, text);
    const missing: Corrigendum[] = [];
    for (const one of left) {
      const found = await findInCopy(tx, one, copy);
      if (found.some((copied) => isUncorrected(copied, one, copy))) missing.push(one);
    }
    return missing;
  });
}
