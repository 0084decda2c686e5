import type { EntityManager, EntityTarget, ObjectLiteral } from "typeorm";
import type { QueryDeepPartialEntity } from "typeorm/query-builder/QueryPartialEntity.js";
import { insertInBatches } from "../../../platform/database/batch-insert.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { uuidv4, uuidv7 } from "../../../platform/kernel/ids.js";
import { Amendment } from "../../recommendation/amendments/amendment.entity.js";
import { ParagraphText, RecommendationParagraph } from "../../recommendation/paragraphs/paragraph.entity.js";
import { joinText } from "../../recommendation/paragraphs.rules.js";
import { Recommendation, RecommendationState } from "../../recommendation/recommendation.entity.js";
import { symbolOf, versionHash } from "../../recommendation/recommendation.rules.js";
import {
  Conformity,
  RecommendationText,
  RecommendationVersion,
} from "../../recommendation/versions/recommendation-version.entity.js";
import { Sponsorship } from "../../recommendation/sponsorship.entity.js";
import type { Structured } from "../../recommendation/structure.rules.js";
import type { ConferenceFile } from "../file/conference-file.rules.js";
import { amendmentRows } from "./import-amendments.js";
import { type ImportedConference, localeOf } from "./import-conference.js";
import type { ImportedParticipants } from "./import-participants.js";
import type { Path } from "../../conference/checks/problem.rules.js";
import { amendedWording, readFileText } from "../file/read-file-text.rules.js";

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
 * existing one of ar, fr, es. The other languages are CONFORMED, because the file comes from the secretariat, unless their
 * paragraphs do not match.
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
  const { title, titles, state, proposedBy, sponsors } = item.recommendation;
  const { rows, languages, unmatched } = readFileText(item.recommendation);
  const all = languages.map(({ language, parts }, index) => {
    const ofTranslation = unmatched.includes(language) ? Conformity.DRAFT : Conformity.CONFORMED;
    return { locale: localeOf(language), parts, conformity: index === 0 ? Conformity.ORIGINAL : ofTranslation };
  });
  const original = all[0]!;
  const amendments = item.recommendation.amendments.map((one) => ({
    ...one,
    text: amendedWording(one.text, rows[one.paragraph - 1]!),
  }));
  const by = [proposedBy, ...sponsors].map((ref) => delegations.get(ref)!);
  const [id, versionId] = [uuidv7(), uuidv7()];
  const { paragraphs, paragraphTexts } = paragraphRows(versionId, all, rows);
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
    texts: all.flatMap(({ locale, parts, conformity }) =>
      parts.length < rows.length ? [] : { versionId, locale, text: joinText(parts), filedById: null, conformity },
    ),
    paragraphs,
    paragraphTexts,
    amendments: amendmentRows(amendments, { id, roundTableId }, amendable, delegations),
  };
}

function paragraphRows(versionId: string, all: readonly LanguageVersion[], rows: readonly Structured[]) {
  const paragraphs = rows.map(({ kind, level }, index) => ({
    versionId,
    paragraphId: uuidv4(),
    position: index + 1,
    place: [index + 1],
    kind,
    level,
  }));
  const paragraphTexts = all.flatMap(({ locale, parts }) =>
    parts.map((text, index) => ({ versionId, paragraphId: paragraphs[index]!.paragraphId, locale, text })),
  );
  return { paragraphs, paragraphTexts };
}
