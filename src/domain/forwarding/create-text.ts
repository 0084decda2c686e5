import type { EntityManager } from "typeorm";
import type { Transaction } from "../../event-log/transactions.js";
import { Locale, type Translations } from "../../platform/graphql/locale.js";
import { uuidv4 } from "../../platform/kernel/ids.js";
import { readShownText } from "../corrigenda/shown-text.loaders.js";
import { QUOTAS } from "../quotas.rules.js";
import {
  carryTitles,
  outdateTitles,
  type OutdatedTitles,
} from "../recommendation/translations/outdated-titles.rules.js";
import { joinText } from "../recommendation/paragraphs.rules.js";
import { reserveSymbol } from "../recommendation/versions/insert-text.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { auditVersion, TEXT_CONTENT } from "../recommendation/recommendation.audit.js";
import { Conformity } from "../recommendation/versions/recommendation-version.entity.js";
import { copySponsorEntries } from "../recommendation/sponsorship.service.js";
import { writeVersion } from "../recommendation/versions/text-versions.js";
import type { RoundTable } from "../round-table/round-table.entity.js";
import { requireRoomAtRoundTable } from "../recommendation/text-quotas.js";
import type { AssembledText, Source } from "./assemble-text.rules.js";
import type { LineageRelation } from "./lineage.enums.js";
import { mergedReferences } from "./merged-references.rules.js";

/** A new recommendation that is created from others. */
export interface TextFromSources {
  readonly id: string;
  readonly roundTable: RoundTable;
  readonly agendaItemId: string;
  readonly title: string;
  readonly titleTranslations: Translations;
  readonly outdatedTitles: OutdatedTitles;
  readonly locale: Locale;
  readonly text: AssembledText;
  readonly proposedById: string;
  readonly by: string;
  readonly relation: LineageRelation;
  readonly sources: readonly Source[];
}

/**
 * Returns the current version as people read it, without the translations that are outdated. The caller must have locked the
 * recommendation's row.
 */
export async function readSource(
  tx: EntityManager,
  recommendation: Recommendation,
): Promise<Source & Pick<TextFromSources, "titleTranslations" | "outdatedTitles">> {
  const shown = await readShownText(tx, recommendation);
  const { version } = shown;
  const locales = Object.values(Locale);
  const paragraphs = shown.stored.paragraphs.map(({ paragraphId: id, kind, level }) => {
    const texts = locales.flatMap((locale) => {
      const text = shown.currentWordsAt(id, locale);
      return text === undefined ? [] : [[locale, text] as const];
    });
    return { id, kind, level, texts: new Map(texts) };
  });
  const languages = locales.flatMap((locale) => {
    const { conformity, filedById } = shown.language(locale);
    return conformity === null ? [] : { locale, isReliable: conformity !== Conformity.DRAFT, filedById };
  });
  return {
    recommendationId: recommendation.id,
    symbol: recommendation.symbol,
    title: shown.title,
    titleTranslations: shown.currentTitleTranslations,
    outdatedTitles: shown.title === version.title ? recommendation.outdatedTitles : outdateTitles(recommendation),
    versionId: version.id,
    locale: version.originalLocale,
    languages,
    paragraphs,
    meantTargets: version.meantTargets ?? [],
  };
}

/**
 * Inserts the new recommendation as PROPOSED, with its sponsors, translations and links to the origins. Returns the ids of
 * its paragraphs, in order.
 */
export async function createText(tx: Transaction, newText: TextFromSources): Promise<string[]> {
  const { id, agendaItemId, roundTable, title, titleTranslations, locale, proposedById, by, text, sources, relation } =
    newText;
  await requireRoomAtRoundTable(tx, roundTable.id, QUOTAS.textsWithForwarded);
  await tx.insert(Recommendation, {
    id,
    agendaItemId,
    roundTableId: roundTable.id,
    ...(await reserveSymbol(tx, roundTable)),
    title,
    titleTranslations,
    outdatedTitles: carryTitles(newText.outdatedTitles),
    state: RecommendationState.PROPOSED,
    proposedById,
    submittedById: by,
    currentVersion: 1,
  } satisfies Omit<Recommendation, "enteredForId" | "disownedAt" | "topicId" | "proposedAt" | "removedAt">);
  const paragraphs = text.paragraphs.map((one, index) => ({ ...one, id: uuidv4(), place: [index + 1] }));
  const originals = paragraphs.map((one) => ({ ...one, text: one.texts.get(locale)! }));
  const versionId = await writeVersion(tx, {
    recommendationId: id,
    number: 1,
    title,
    locale,
    by,
    paragraphs: originals.map(({ id, kind, level, place, text }) => ({ id, kind, level, place, text })),
    meantTargets: mergedReferences(originals, locale),
  });
  await writeTranslations(tx, versionId, paragraphs, newText);
  tx.auditNew(TEXT_CONTENT, id);
  await auditVersion(tx, versionId);
  const originIds = sources.map((source) => source.recommendationId);
  await copySponsors(tx, id, originIds);
  await copySponsorEntries(tx, originIds, { id, roundTableId: roundTable.id });
  await tx.query(
    `INSERT INTO recommendation_origin (recommendation_id, origin_id, position, relation, by_id)
     SELECT $1, o.id, o.position, $3, $4 FROM unnest($2::uuid[]) WITH ORDINALITY AS o(id, position)`,
    [id, originIds, relation, by],
  );
  const origins = paragraphs.flatMap((one) =>
    one.origins.map(({ source, paragraph }) => ({ id: one.id, version: source.versionId, paragraph: paragraph.id })),
  );
  await tx.query(
    `INSERT INTO paragraph_origin (paragraph_id, origin_version_id, origin_paragraph_id, version_id)
     SELECT o.id, o.version, o.paragraph, $1 FROM json_to_recordset($2::json) AS o(id uuid, version uuid, paragraph uuid)`,
    [versionId, JSON.stringify(origins)],
  );
  return paragraphs.map((one) => one.id);
}

async function writeTranslations(
  tx: EntityManager,
  versionId: string,
  paragraphs: readonly { readonly id: string; readonly texts: ReadonlyMap<string, string> }[],
  { locale, text: { languages } }: TextFromSources,
): Promise<void> {
  const original: string = locale;
  const texts = paragraphs.flatMap(({ id, texts: all }) =>
    [...all].flatMap(([one, text]) => (one === original ? [] : { id, locale: one, text })),
  );
  await tx.query(
    `INSERT INTO paragraph_text (version_id, paragraph_id, locale, text)
     SELECT $1, t.id, t.locale, t.text FROM json_to_recordset($2::json) AS t(id uuid, locale text, text text)`,
    [versionId, JSON.stringify(texts)],
  );
  const whole = languages.map(({ locale: one, conformed, filedById }) => ({
    locale: one,
    filed_by_id: filedById,
    conformity: conformed ? Conformity.CONFORMED : Conformity.DRAFT,
    text: joinText(paragraphs.map(({ texts: all }) => all.get(one)!)),
  }));
  await tx.query(
    `INSERT INTO recommendation_text (version_id, locale, text, conformity, filed_by_id)
     SELECT $1, t.locale, t.text, t.conformity, t.filed_by_id
     FROM json_to_recordset($2::json) AS t(locale text, text text, conformity text, filed_by_id uuid)`,
    [versionId, JSON.stringify(whole)],
  );
}

/** Copies the sponsors of all origins to the new recommendation, starting with those of the first origin. */
async function copySponsors(tx: EntityManager, id: string, originIds: readonly string[]): Promise<void> {
  await tx.query(
    `INSERT INTO sponsorship (id, recommendation_id, delegation_id, number, sponsored_by_id)
     SELECT gen_random_uuid(), $1, s.delegation_id, row_number() OVER (ORDER BY s.origin, s.number), s.sponsored_by_id
     FROM (SELECT DISTINCT ON (delegation_id) delegation_id, number, sponsored_by_id, array_position($2::uuid[], recommendation_id) AS origin
           FROM sponsorship WHERE recommendation_id = ANY($2) AND withdrawn_at IS NULL
           ORDER BY delegation_id, array_position($2::uuid[], recommendation_id), number) s`,
    [id, originIds],
  );
}
