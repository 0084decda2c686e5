import { setImmediate as nextTurn } from "node:timers/promises";
import type { GraphQLResolveInfo } from "graphql";
import type { Reader } from "../../platform/database/database.js";
import { type Context, joinKey } from "../../platform/graphql/context.js";
import { languageTag, Locale } from "../../platform/graphql/locale.js";
import { topicById, wordingOf } from "../../domain/breakout/breakout.loaders.js";
import { amendmentById, amendmentTextsOf } from "../../domain/recommendation/amendments/amendment.loaders.js";
import { commentById, latestEditOf } from "../../domain/comments/comment.loaders.js";
import { loadAdoptedLanguage } from "../../domain/conclusions/adopted-language.js";
import { loadChangedText } from "../../domain/corrigenda/shown-text.loaders.js";
import type { Recommendation } from "../../domain/recommendation/recommendation.entity.js";
import { currentVersionOf, recommendationById } from "../../domain/recommendation/recommendation.loaders.js";
import { passagesOf } from "../../domain/translation/translation.loaders.js";
import { bestTranslation } from "../../domain/translation/translation.rules.js";
import { candidatesIn, excerptOf, matchesIn } from "../../platform/kernel/excerpt.js";
import { type Match, type SearchHit, SearchKind, type Term } from "./search.types.js";

interface Wording {
  readonly text: string;
  readonly locale: Locale | null;
  readonly isByMachine?: boolean;
}

/** So many characters count as one row, which limits what an operation with aliases can make the server read. */
const CHARACTERS_IN_ROW = 250;

/** Reads what was found and marks the matches. PostgreSQL decides which words match, by the same rules as for the search. */
export async function readHits(
  context: Context,
  matches: readonly Match[],
  terms: readonly Term[],
  info: GraphQLResolveInfo,
): Promise<SearchHit[]> {
  const wordings = await Promise.all(matches.map((match) => wordingsOf(context, match)));
  context.rows.charge(
    Math.floor(wordings.flat().reduce((sum, { text }) => sum + text.length, 0) / CHARACTERS_IN_ROW),
    info,
  );
  const matching = await matchingWords(context.reader, wordings.flat(), terms);
  const countIn = ({ text, locale }: Wording): number =>
    new Set(matchesIn(text, matching(locale)).map(({ word }) => word)).size;
  const hits: SearchHit[] = [];
  for (const [index, { id, kind, paragraphId }] of matches.entries()) {
    const {
      text,
      locale,
      isByMachine = false,
    } = wordings[index]!.reduce((best, one) => (countIn(one) > countIn(best) ? one : best));
    hits.push({ id, kind, paragraphId, locale, isByMachine, excerpt: excerptOf(text, matching(locale)) });
    await nextTurn(); // votes must not wait for long texts
  }
  return hits;
}

/** Returns the wordings from which the excerpt can be taken: one, or for a title one for each language. */
async function wordingsOf(context: Context, { kind, id, locale, paragraphId }: Match): Promise<Wording[]> {
  if (locale && [SearchKind.IDEA, SearchKind.COMMENT, SearchKind.TOPIC].includes(kind)) {
    const [passage] = await context.load(passagesOf, id);
    const translation = passage && bestTranslation(passage, locale);
    if (translation) return [translation];
  }
  if (kind === SearchKind.IDEA) {
    const wording = (await context.load(wordingOf, id))!;
    return [{ text: wording.body, locale: wording.locale }];
  }
  if (kind === SearchKind.COMMENT) {
    const comment = (await context.load(commentById, id))!;
    return [
      { text: comment.editedAt ? (await context.load(latestEditOf, id))!.body : comment.body, locale: comment.locale },
    ];
  }
  if (kind === SearchKind.TOPIC) {
    const topic = (await context.load(topicById, id))!;
    const translations = Object.values(Locale).map((one) => ({
      text: topic.titleTranslations[languageTag(one)] ?? "",
      locale: one,
    }));
    return [{ text: topic.title, locale: topic.locale }, ...translations];
  }
  if (kind === SearchKind.AMENDMENT) {
    const { amendedText, text } = (await context.load(amendmentById, id))!;
    const translation = locale && (await context.load(amendmentTextsOf, id)).find((one) => one.locale === locale);
    return [translation || { text: amendedText ?? text ?? "", locale: null }];
  }
  const text = (await context.load(recommendationById, id))!;
  const [version, shown] = await Promise.all([context.load(currentVersionOf, id), loadChangedText(context, text)]);
  if (!paragraphId) return titlesOf(context, text, shown ?? text, kind === SearchKind.CONCLUSION);
  const words = shown?.wordsAt(paragraphId, locale!);
  return [{ text: words ?? (await context.load(paragraphTexts, joinKey(version!.id, paragraphId, locale!))), locale }];
}

/** Conclusions do not show the titles of draft translations. */
async function titlesOf(
  context: Context,
  text: Recommendation,
  { title, titleTranslations }: Pick<Recommendation, "title" | "titleTranslations">,
  isConclusion: boolean,
): Promise<Wording[]> {
  const languages = await Promise.all(
    Object.values(Locale).map((locale) => loadAdoptedLanguage(context, text, locale)),
  );
  const translations = languages.flatMap(({ locale, isPrinted }) =>
    isPrinted || !isConclusion ? { text: titleTranslations[languageTag(locale)] ?? "", locale } : [],
  );
  return [{ text: title, locale: languages[0]!.version.originalLocale }, ...translations];
}

/** A key has the version, the paragraph and the language. The text is empty if a revision has removed it since the search. */
async function paragraphTexts(reader: Reader, keys: readonly string[]): Promise<string[]> {
  const rows: { text: string | null }[] = await reader.read((tx) =>
    tx.query(
      `SELECT (SELECT text FROM paragraph_text WHERE (version_id, paragraph_id, locale) = (k[1]::uuid, k[2]::uuid, k[3]))
       FROM unnest($1::text[]) WITH ORDINALITY keys(key, n), string_to_array(key, ' ') k ORDER BY n`,
      [keys],
    ),
  );
  return rows.map(({ text }) => text ?? "");
}

/** Returns the words of the wordings that match a term, by language. */
async function matchingWords(
  reader: Reader,
  wordings: readonly Wording[],
  terms: readonly Term[],
): Promise<(locale: Locale | null) => ReadonlySet<string>> {
  const stems = [...new Set(terms.flatMap((term) => term.stems))];
  const words: { word: string; locale: Locale | null }[] = [];
  for (const { text, locale } of wordings) {
    words.push(...candidatesIn(text, stems).map((word) => ({ word, locale })));
    await nextTurn();
  }
  const rows: { word: string; locale: Locale | null }[] = await reader.read((tx) =>
    tx.query(
      `SELECT * FROM (SELECT DISTINCT * FROM unnest($1::text[], $2::text[]) w(word, locale) OFFSET 0) different
       WHERE search_vector(word, locale) @@ $3::tsquery`,
      [words.map(({ word }) => word), words.map(({ locale }) => locale), terms.map(({ query }) => query).join(" | ")],
    ),
  );
  const sets = new Map([...Object.values(Locale), null].map((locale) => [locale, new Set<string>()]));
  for (const { word, locale } of rows) sets.get(locale)!.add(word);
  return (locale) => sets.get(locale)!;
}
