import type { Context } from "../../../platform/graphql/context.js";
import type { Paragraph } from "../paragraphs.rules.js";
import type { RecommendationVersion } from "./recommendation-version.entity.js";
import { paragraphsOf } from "../recommendation.loaders.js";

/** The fields of all amendments to a text ask for the same version. */
const known = new WeakMap<object, readonly Paragraph[]>();

/** Returns the paragraphs of a version in its original language, for the pure functions in the `*.rules.ts` files. */
export async function readOriginal(context: Context, version: RecommendationVersion): Promise<readonly Paragraph[]> {
  const rows = await context.load(paragraphsOf, version.id);
  if (known.has(rows)) return known.get(rows)!;
  const paragraphs = rows.map(({ paragraphId: id, kind, level, place, texts }) => {
    return { id, kind, level, place, text: texts.find(({ locale }) => locale === version.originalLocale)!.text };
  });
  known.set(rows, paragraphs);
  return paragraphs;
}
