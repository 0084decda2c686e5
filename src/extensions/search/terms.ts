import type { EntityManager } from "typeorm";
import { plainOf } from "../../platform/kernel/excerpt.js";
import type { SearchWord } from "./search-words.rules.js";
import type { Term } from "./search.types.js";

/**
 * Returns a term for each word of a search. It matches the word's forms in all languages, and from four letters on also longer
 * words that begin with it.
 */
export async function termsOf(tx: EntityManager, words: readonly SearchWord[]): Promise<Term[]> {
  const rows: { lexemes: string[] }[] = await tx.query(
    `SELECT tsvector_to_array(search_vector(forms, NULL)) AS lexemes
     FROM unnest($1::text[]) WITH ORDINALITY w(forms, n) ORDER BY n`,
    [words.map(({ word, spellings }) => [word, ...spellings].join(" "))],
  );
  return words.flatMap(({ word, exact, symbol, proposerId }, index) => {
    const own = rows[index]!.lexemes;
    if (own.length === 0) return [];
    const lexemes = [...new Set([...own.flatMap((one) => comparedWith(one, own)), ...exact])];
    const prefix = plainOf(word);
    const quoted = lexemes.map(
      (one) => `'${one.replace(/['\\]/g, "$&$&")}'${one === prefix && one.length >= 4 ? ":*" : ""}`,
    );
    const stems = lexemes.map((one) => plainOf(one.replace("~", "")));
    return [{ query: `(${quoted.join(" | ")})`, stems, symbol, proposerId }];
  });
}

/**
 * `search_vector` puts a `~` before the short rest of an Arabic word whose first letter may be a particle. Such a guess
 * matches a certain form, but not another guess.
 */
function comparedWith(lexeme: string, all: readonly string[]): string[] {
  if (lexeme.startsWith("~")) return [lexeme.slice(1)];
  const isCertain = /^\p{Script=Arabic}{2,3}$/u.test(lexeme) && !all.includes(`~${lexeme}`);
  return isCertain ? [lexeme, `~${lexeme}`] : [lexeme];
}
