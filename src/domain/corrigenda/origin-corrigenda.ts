import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import type { Context } from "../../platform/graphql/context.js";
import { findIn } from "../../platform/graphql/row-loaders.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import { correctedOriginsOf, findInCopy, isUncorrected } from "./copies.js";
import { corrigendaOf, inForce, readCorrigenda } from "./corrigendum.loaders.js";
import type { OriginCorrigendum } from "./corrigendum.types.js";
import { readShownText } from "./shown-text.loaders.js";

/** Returns the corrigenda of the origins of a text, except those that a corrigendum of its own repeats completely. */
export async function loadOriginCorrigenda(context: Context, text: Recommendation): Promise<OriginCorrigendum[]> {
  const originIds = await context.load(correctedOriginsOf, text.id);
  if (originIds.length === 0) return [];
  const [own, ...ofOrigins] = await Promise.all([text.id, ...originIds].map((id) => context.load(corrigendaOf, id)));
  const repeated = new Set(inForce(own!).map(({ originId }) => originId));
  const corrigenda = inForce(ofOrigins.flat()).filter(({ id, isLeftBehind }) => isLeftBehind || !repeated.has(id));
  const missingIds = corrigenda.some(({ isLeftBehind }) => isLeftBehind)
    ? await context.load(missingIdsOf, text.id)
    : [];
  return corrigenda.map((corrigendum) => ({ corrigendum, isMissing: missingIds.includes(corrigendum.id) }));
}

/** A loader, so that a request compares the words of each text only once. */
function missingIdsOf(reader: Reader, textIds: readonly string[]): Promise<string[][]> {
  return reader.read(async (tx) => {
    const found: string[][] = [];
    for (const id of textIds) found.push(await findMissingIds(tx, id));
    return found;
  });
}

/** Returns the corrigenda that could not be carried into a text, and whose mistake it may still have. */
async function findMissingIds(tx: EntityManager, id: string): Promise<string[]> {
  const copy = await readShownText(tx, { id });
  const missingIds: string[] = [];
  for (const originId of (await findIn(tx, correctedOriginsOf, id))!)
    for (const one of inForce(await readCorrigenda(tx, originId))) {
      const changes = one.isLeftBehind ? await findInCopy(tx, one, copy) : [];
      if (changes.some((change) => isUncorrected(change, one, copy))) missingIds.push(one.id);
    }
  return missingIds;
}
