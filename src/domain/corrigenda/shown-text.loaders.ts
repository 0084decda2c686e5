import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import type { Context } from "../../platform/graphql/context.js";
import { Locale, textIn } from "../../platform/graphql/locale.js";
import { findIn, rowsBy } from "../../platform/graphql/row-loaders.js";
import { keptTranslationsOf } from "../recommendation/translations/kept-translations.loaders.js";
import type { Recommendation } from "../recommendation/recommendation.entity.js";
import {
  currentVersionOf,
  paragraphsOf,
  type PlacedParagraph,
  recommendationById,
  textsOf,
} from "../recommendation/recommendation.loaders.js";
import { isAdopted } from "../recommendation/recommendation.rules.js";
import { corrigendaOf, inForce } from "./corrigendum.loaders.js";
import { LateTranslation } from "./late-translation.entity.js";
import { ShownText } from "./shown-text.js";

export async function shownTextOf(reader: Reader, recommendationIds: readonly string[]): Promise<ShownText[]> {
  const texts = await printedTextOf(reader, recommendationIds);
  const versionIds = texts.map(({ version }) => version.id);
  const kept = await keptTranslationsOf(reader, versionIds);
  return texts.map((text, index) =>
    kept[index]!.length > 0 ? new ShownText({ ...text.stored, kept: kept[index]! }) : text,
  );
}

/** Leaves out what editorial corrections have kept. A check confirms all of that, so no printed language has any. */
async function printedTextOf(reader: Reader, recommendationIds: readonly string[]): Promise<ShownText[]> {
  const texts = await recommendationById(reader, recommendationIds);
  const versions = await currentVersionOf(reader, recommendationIds);
  const versionIds = versions.map((version) => version!.id);
  const paragraphs = await paragraphsOf(reader, versionIds);
  const languages = await textsOf(reader, versionIds);
  const corrigenda = await corrigendaOf(reader, recommendationIds);
  const late = await lateTranslationsOf(reader, versionIds);
  return versions.map(
    (version, index) =>
      new ShownText({
        version: version!,
        titleTranslations: texts[index]!.titleTranslations,
        paragraphs: paragraphs[index]!,
        languages: languages[index]!,
        kept: [],
        corrigenda: inForce(corrigenda[index]!),
        late: late[index]!,
      }),
  );
}

const lateTranslationsOf = rowsBy(LateTranslation, "versionId", { orderBy: "locale" });

export async function readShownText(tx: EntityManager, { id }: Pick<Recommendation, "id">): Promise<ShownText> {
  return (await findIn(tx, shownTextOf, id))!;
}

/**
 * Returns null if nothing stands beside the current version, so that it is what people read. Texts under discussion, which most
 * requests read, cost no statement.
 */
export async function loadChangedText(context: Context, text: Recommendation): Promise<ShownText | null> {
  if (!isAdopted(text) || !(await context.load(hasWordsBeside, text.id))) return null;
  return context.load(shownTextOf, text.id);
}

/** The same for conclusions and records. It ignores the state of the text, because the audit trail does not prove it. */
export async function loadPrintedText(context: Context, { id }: Recommendation): Promise<ShownText | null> {
  return (await context.load(hasWordsBeside, id)) ? context.load(printedTextOf, id) : null;
}

const WITH_WORDS_BESIDE = `
  SELECT r.id FROM recommendation r JOIN recommendation_version v ON v.recommendation_id = r.id AND v.number = r.current_version
  WHERE r.id = ${anyOf("$1")}
    AND (EXISTS (SELECT FROM corrigendum WHERE version_id = v.id) OR EXISTS (SELECT FROM late_translation WHERE version_id = v.id))`;

async function hasWordsBeside(reader: Reader, ids: readonly string[]): Promise<boolean[]> {
  const rows = await reader.read((tx) => queryPrepared<{ id: string }>(tx, "words beside", WITH_WORDS_BESIDE, [ids]));
  const found = new Set(rows.map(({ id }) => id));
  return ids.map((id) => found.has(id));
}

/** Returns the title that people read in a language, or the original one if it is not translated. */
export async function loadCorrectedTitle(
  context: Context,
  text: Recommendation,
  locale: Locale | null,
  loadText: typeof loadChangedText = loadChangedText,
): Promise<string> {
  const { title, titleTranslations } = (await loadText(context, text)) ?? text;
  return textIn(locale, title, titleTranslations);
}

/** Returns the paragraphs of a version with the words that people read, in all languages. */
export async function loadCorrectedParagraphs(
  context: Context,
  text: Recommendation,
  versionId: string,
  loadText: typeof loadChangedText = loadChangedText,
): Promise<PlacedParagraph[]> {
  const [paragraphs, shown] = await Promise.all([context.load(paragraphsOf, versionId), loadText(context, text)]);
  return shown?.version.id === versionId ? withWordsOf(shown, paragraphs) : paragraphs;
}

function withWordsOf(shown: ShownText, paragraphs: readonly PlacedParagraph[]): PlacedParagraph[] {
  const locales = Object.values(Locale).sort();
  return paragraphs.map((paragraph) => ({
    ...paragraph,
    texts: locales.flatMap((locale) => {
      const words = shown.wordsAt(paragraph.paragraphId, locale);
      return words === undefined ? [] : { locale, text: words };
    }),
  }));
}

/** SQL: the text `r` is adopted, and its languages that were not voted on can still be filed. */
export const TAKES_LATE_WORDS = `(
  r.state IN ('ADOPTED', 'FORWARDED') AND r.removed_at IS NULL
  AND NOT EXISTS (SELECT FROM drafting_group WHERE round_table_id = r.round_table_id)
  AND (SELECT NOT EXISTS (SELECT FROM conclusions WHERE conference_id = b.conference_id AND published_at IS NOT NULL)
         AND (SELECT kind FROM trail_entry WHERE scope_id = b.conference_id ORDER BY number DESC LIMIT 1) IS DISTINCT FROM 'TRAIL_CLOSED'
       FROM round_table b WHERE b.id = r.round_table_id))`;

export async function takesLateWords(reader: Reader, ids: readonly string[]): Promise<boolean[]> {
  const rows: { id: string }[] = await reader.read((tx) =>
    tx.query(`SELECT r.id FROM recommendation r WHERE r.id = ANY($1) AND ${TAKES_LATE_WORDS}`, [ids]),
  );
  const found = new Set(rows.map(({ id }) => id));
  return ids.map((id) => found.has(id));
}
