import type { TwinWordingsFragment } from "../../api/generated/types.js";
import { areTwins } from "./are-twins.js";

export interface ComparedText {
  readonly id: string;
  readonly isFromMerge: boolean;
  readonly currentVersion: TwinWordingsFragment;
}

export interface Comparison {
  /** The one that would give the wording comes first: one whose differences the room has settled, or else the earlier one. */
  readonly texts: readonly [ComparedText, ComparedText];
  /** Null if they have no language in common. */
  readonly areTwins: boolean | null;
}

const LANGUAGES = ["en", "fr", "es", "ar"] as const;

/** Compares each text with each other one, in all languages that both have. A translation counts before it is checked. */
export function compareTexts(all: readonly ComparedText[]): Comparison[] {
  const texts = all.toSorted((a, b) => Number(b.isFromMerge) - Number(a.isFromMerge));
  const wordings = texts.map(({ currentVersion }) =>
    LANGUAGES.map((language) => operativeIn(currentVersion[language])),
  );
  return texts.flatMap((first, left) =>
    texts.slice(left + 1).map((second, distance): Comparison => {
      const common = wordings[left]!.flatMap((ours, language) => {
        const theirs = wordings[left + 1 + distance]![language];
        return ours && theirs ? [[ours, theirs] as const] : [];
      });
      return { texts: [first, second], areTwins: common.length > 0 ? common.some((both) => areTwins(...both)) : null };
    }),
  );
}

/** Null if one of them is missing in this language. */
function operativeIn(paragraphs: TwinWordingsFragment["en"]): string[] | null {
  const words = paragraphs.flatMap(({ kind, text }) => (kind === "OPERATIVE" ? [text] : []));
  return words.every((text) => text !== null) ? words : null;
}
