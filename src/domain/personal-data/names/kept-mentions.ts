import type { Mention } from "./find-mentions.js";

type MentionCheck = (mention: Mention) => boolean;

/**
 * Applies the user's choice of places to a conference, and then to its practice copies. Their rows have other ids, and
 * some have other words. So in a table where a place was kept, a copy loses only the words that the original has lost.
 */
export function keptMentions(ids: readonly string[]): { isKept: MentionCheck; isKeptInCopy: MentionCheck } {
  const [keptIds, keptTables, erasedWords] = [new Set(ids), new Set<string>(), new Set<string>()];
  const wordsOf = ({ fields, excerpt, typed }: Mention): string => JSON.stringify([fields.table, excerpt, typed]);
  return {
    isKept(mention) {
      const isKept = keptIds.has(mention.mentionId);
      if (isKept) keptTables.add(mention.fields.table);
      else erasedWords.add(wordsOf(mention));
      return isKept;
    },
    isKeptInCopy: (mention) => keptTables.has(mention.fields.table) && !erasedWords.has(wordsOf(mention)),
  };
}
