import type { EntityManager, EntityTarget, ObjectLiteral } from "typeorm";
import type { QueryDeepPartialEntity } from "typeorm/query-builder/QueryPartialEntity.js";
import { insertInBatches } from "../../platform/database/batch-insert.js";
import { Locale } from "../../platform/graphql/locale.js";
import { uuidv4, uuidv7 } from "../../platform/kernel/ids.js";
import { Amendment } from "../recommendation/amendments/amendment.entity.js";
import { ParagraphText, RecommendationParagraph } from "../recommendation/paragraph.entity.js";
import { ParagraphKind } from "../recommendation/paragraph.enums.js";
import { joinText, MAX_PARAGRAPHS, splitText } from "../recommendation/paragraphs.rules.js";
import { Recommendation, RecommendationState } from "../recommendation/recommendation.entity.js";
import { symbolOf, versionHash } from "../recommendation/recommendation.rules.js";
import {
  Conformity,
  RecommendationText,
  RecommendationVersion,
} from "../recommendation/recommendation-version.entity.js";
import { Sponsorship } from "../recommendation/sponsorship.entity.js";
import type { ConferenceFile } from "./conference-file.rules.js";
import { amendmentRows } from "./import-amendments.js";
import { type ImportedConference, localeOf } from "./import-conference.js";
import type { ImportedParticipants } from "./import-participants.js";
import type { Path } from "./problem.rules.js";

type FileRecommendation = ConferenceFile["roundTables"][number]["agenda"][number]["recommendations"][number];

/** A recommendation of the file with the ids of its agenda item and round table. */
export interface RecommendationToImport {
  readonly path: Path;
  readonly agendaItemId: string;
  readonly roundTableId: string;
  readonly roundTableCode: string;
  /** Number of the recommendation within its round table, from 1. */
  readonly number: number;
  readonly recommendation: FileRecommendation;
}

interface LanguageVersion {
  readonly locale: Locale;
  readonly parts: readonly string[];
}

/**
 * Creates version 1 of each recommendation, without a submitter. The original is the English text, or the first
 * existing one of ar, fr, es. The other languages are CONFORMED, because the file comes from the secretariat.
 */
export async function importRecommendations(
  tx: EntityManager,
  imported: ImportedConference,
  { delegations }: ImportedParticipants,
  toImport: readonly RecommendationToImport[],
): Promise<void> {
  const all = toImport.map((item) => ({ path: item.path, rows: rowsOf(imported, delegations, item) }));
  const insert = <Row extends ObjectLiteral>(
    target: EntityTarget<Row>,
    choose: (rows: ReturnType<typeof rowsOf>) => readonly QueryDeepPartialEntity<Row>[],
  ): Promise<void> => {
    const chosen = all.flatMap(({ path, rows }) => choose(rows).map((row) => ({ path, row })));
    return insertInBatches(tx, target, chosen);
  };
  await insert(Recommendation, ({ recommendation }) => [recommendation]);
  await insert(Sponsorship, ({ sponsorships }) => sponsorships);
  await insert(RecommendationVersion, ({ version }) => [version]);
  await insert(RecommendationText, ({ texts }) => texts);
  await insert(RecommendationParagraph, ({ paragraphs }) => paragraphs);
  await insert(ParagraphText, ({ paragraphTexts }) => paragraphTexts);
  await insert(Amendment, ({ amendments }) => amendments);
}

function rowsOf({ file }: ImportedConference, delegations: ReadonlyMap<string, string>, item: RecommendationToImport) {
  const { agendaItemId, roundTableId, roundTableCode, number } = item;
  const { title, titles, texts, state, proposedBy, sponsors, preambular, amendments } = item.recommendation;
  const all = textsIn(texts);
  const original = all.find(({ locale }) => locale === Locale.EN) ?? all[0]!;
  const by = [proposedBy, ...sponsors].map((ref) => delegations.get(ref)!);
  const [id, versionId] = [uuidv7(), uuidv7()];
  const { paragraphs, paragraphTexts } = paragraphRows(versionId, all, preambular);
  const amendable = paragraphs.map(({ paragraphId }, index) => ({ id: paragraphId, text: original.parts[index]! }));
  return {
    recommendation: {
      id,
      agendaItemId,
      roundTableId,
      number,
      symbol: symbolOf(file.series.code, file.conference.number, roundTableCode, number),
      title,
      titleTranslations: titles ?? {},
      state: RecommendationState[state],
      proposedById: by[0]!,
      submittedById: null,
      currentVersion: 1,
    },
    version: {
      id: versionId,
      recommendationId: id,
      number: 1,
      title,
      originalLocale: original.locale,
      hash: versionHash(title, original.locale, joinText(original.parts)),
      createdById: null,
    },
    sponsorships: by.map((delegationId, index) => ({
      id: uuidv7(),
      recommendationId: id,
      delegationId,
      number: index + 1,
      sponsoredById: null,
    })),
    texts: all.map(({ locale, parts }) => ({
      versionId,
      locale,
      text: joinText(parts),
      filedById: null,
      conformity: locale === original.locale ? Conformity.ORIGINAL : Conformity.CONFORMED,
    })),
    paragraphs,
    paragraphTexts,
    amendments: amendmentRows(amendments, { id, roundTableId }, amendable, delegations),
  };
}

function paragraphRows(versionId: string, all: readonly LanguageVersion[], preambular: number) {
  const paragraphs = all[0]!.parts.map((_, index) => ({
    versionId,
    paragraphId: uuidv4(),
    position: index + 1,
    place: [index + 1],
    kind: index < preambular ? ParagraphKind.PREAMBULAR : ParagraphKind.OPERATIVE,
  }));
  const paragraphTexts = all.flatMap(({ locale, parts }) =>
    parts.map((text, index) => ({ versionId, paragraphId: paragraphs[index]!.paragraphId, locale, text })),
  );
  return { paragraphs, paragraphTexts };
}

/**
 * Splits the texts into paragraphs at empty lines. If the languages have different numbers of paragraphs, each text is
 * one paragraph.
 */
function textsIn(texts: FileRecommendation["texts"]): LanguageVersion[] {
  const found = (["ar", "en", "fr", "es"] as const).flatMap((tag) => {
    const text = texts[tag];
    return text === undefined ? [] : { locale: localeOf(tag), text, parts: splitText(text) };
  });
  const counts = new Set(found.map(({ parts }) => parts.length));
  const areAligned = counts.size === 1 && !counts.has(0) && Math.max(...counts) <= MAX_PARAGRAPHS;
  return found.map(({ locale, text, parts }) => ({ locale, parts: areAligned ? parts : [text] }));
}
