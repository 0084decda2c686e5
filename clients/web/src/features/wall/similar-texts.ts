import { isUndecided } from "../region-step/region-texts.js";
import { areTwins } from "../twins/are-twins.js";
import type { Text } from "./card.js";

/** Returns the titles of the first two texts that are twins, of which one is undecided; null if there are none. */
export function similarTexts(texts: readonly Text[]): readonly [string, string] | null {
  const standing = texts.filter((text) => isUndecided(text) || text.state === "ADOPTED");
  for (const [right, second] of standing.entries())
    for (const first of standing.slice(0, right))
      if ([first, second].some(isUndecided) && areTwins(wordingsOf(first), wordingsOf(second)))
        return [first.title, second.title];
  return null;
}

/** A card has each paragraph in the language of the page and in the original. */
function wordingsOf({ currentVersion: { correctedParagraphs, original } }: Text): string[] {
  const all = correctedParagraphs.flatMap(({ kind, text }, place) =>
    kind === "OPERATIVE" ? [text, original[place]?.text] : [],
  );
  return [...new Set(all)].flatMap((words) => words ?? []);
}
