import type { Reader } from "../../../platform/database/database.js";
import { groupByKey, joinKey, splitKeys } from "../../../platform/graphql/context.js";
import type { Locale } from "../../../platform/graphql/locale.js";
import { rowBy } from "../../../platform/graphql/row-loaders.js";
import { PersonalDataRecord } from "../../personal-data/personal-data.entity.js";
import { countParagraphs } from "../../recommendation/numbering.rules.js";
import { ParagraphKind, ParagraphLevel } from "../../recommendation/paragraphs/paragraph.enums.js";
import type { Paragraph } from "../../recommendation/paragraphs.rules.js";

export const erasureOfAmendment = rowBy(PersonalDataRecord, "subjectId", { where: "kind = 'AMENDMENT_ERASED'" });

/** The paragraphs of a version without their words. The amendments to one text can refer to hundreds of versions. */
export interface Outline {
  readonly paragraphs: readonly Paragraph[];
  readonly byId: ReadonlyMap<string, OutlineEntry>;
}

interface OutlineEntry extends Pick<Paragraph, "kind" | "level"> {
  /** As `Paragraph.number`. */
  readonly number: string | null;
  /** Counts the paragraphs of the preamble, without headings and sub-paragraphs. */
  readonly inPreamble: number | null;
}

export async function outlinesOf(reader: Reader, versionIds: readonly string[]): Promise<Outline[]> {
  const sql = `SELECT version_id AS "versionId", paragraph_id AS id, kind, level, place, '' AS text
    FROM recommendation_paragraph WHERE version_id = ANY($1) ORDER BY position`;
  const outlines: Outline[] = [];
  for (let start = 0; start < versionIds.length; start += VERSIONS_AT_ONCE) {
    const ids = versionIds.slice(start, start + VERSIONS_AT_ONCE);
    const rows = await reader.read<(Paragraph & { versionId: string })[]>((tx) => tx.query(sql, [ids]));
    outlines.push(...groupByKey(ids, rows, ({ versionId }) => versionId).map(outlineOf));
  }
  return outlines;
}

const VERSIONS_AT_ONCE = 50;

function outlineOf(paragraphs: readonly Paragraph[]): Outline {
  const counts = countParagraphs(paragraphs);
  let counted = 0;
  const entries = paragraphs.map(({ id, kind, level }, index): [string, OutlineEntry] => {
    const isCounted = kind === ParagraphKind.PREAMBULAR && level === ParagraphLevel.PARAGRAPH;
    return [id, { kind, level, number: counts[index]!.number, inPreamble: isCounted ? (counted += 1) : null }];
  });
  return { paragraphs, byId: new Map(entries) };
}

interface ParagraphWords {
  readonly versionId: string;
  readonly paragraphId: string;
  readonly locale: Locale;
  readonly text: string;
}

/** Returns single paragraphs in all their languages. A key joins the ids of the version and the paragraph. */
export async function paragraphWordsOf(reader: Reader, keys: readonly string[]): Promise<ParagraphWords[][]> {
  const sql = `SELECT t.version_id AS "versionId", t.paragraph_id AS "paragraphId", t.locale, t.text
    FROM unnest($1::uuid[], $2::uuid[]) AS k(version_id, paragraph_id) JOIN paragraph_text t USING (version_id, paragraph_id)`;
  const rows = await reader.read<ParagraphWords[]>((tx) => tx.query(sql, splitKeys(keys)));
  return groupByKey(keys, rows, ({ versionId, paragraphId }) => joinKey(versionId, paragraphId));
}
