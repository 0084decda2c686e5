import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import { Recommendation } from "../recommendation/recommendation.entity.js";
import { type Change, mayHaveMistake } from "./corrigendum.rules.js";
import type { Corrigendum } from "./corrigendum.types.js";
import type { ShownText } from "./shown-text.js";

/** Returns the text that forwarding and merging have made of this one in the end; null if it was not forwarded. */
export async function lockLastCopy(tx: EntityManager, originId: string): Promise<Recommendation | null> {
  const [last]: { id: string }[] = await tx.query(
    `WITH RECURSIVE down AS (
       SELECT recommendation_id AS id, 1 AS depth FROM recommendation_origin WHERE origin_id = $1
       UNION ALL SELECT o.recommendation_id, d.depth + 1 FROM down d JOIN recommendation_origin o ON o.origin_id = d.id)
     SELECT id FROM down ORDER BY depth DESC LIMIT 1`,
    [originId],
  );
  return last ? tx.findOne(Recommendation, { where: { id: last.id }, lock: { mode: "pessimistic_write" } }) : null;
}

/** The ids of the texts from which each one was forwarded or merged, and which have a corrigendum. */
export async function correctedOriginsOf(reader: Reader, ids: readonly string[]): Promise<string[][]> {
  const rows: { root: string; id: string }[] = await reader.read((tx) =>
    tx.query(
      `WITH RECURSIVE up AS (
         SELECT recommendation_id AS root, origin_id AS id FROM recommendation_origin WHERE recommendation_id = ANY($1)
         UNION ALL SELECT u.root, o.origin_id FROM up u JOIN recommendation_origin o ON o.recommendation_id = u.id)
       SELECT root, id FROM up WHERE EXISTS (SELECT FROM corrigendum WHERE recommendation_id = up.id) ORDER BY id`,
      [ids],
    ),
  );
  return groupByKey(ids, rows, ({ root }) => root).map((own) => own.map(({ id }) => id));
}

/** A change of a corrigendum, and where its words stand in a copy: a paragraph, or null for the title. */
export interface CopiedChange {
  readonly change: Change;
  readonly paragraphId: string | null;
}

/** Returns the changes that concern a copy, in its order. It may have lost paragraphs. */
export async function findInCopy(
  tx: EntityManager,
  { changes, versionId }: Corrigendum,
  copy: ShownText,
): Promise<CopiedChange[]> {
  const rows: { root: string; id: string }[] = await tx.query(
    `WITH RECURSIVE down AS (
       SELECT origin_paragraph_id AS root, paragraph_id AS id, version_id FROM paragraph_origin
       WHERE origin_version_id = $1 AND origin_paragraph_id = ANY($2)
       UNION ALL SELECT d.root, o.paragraph_id, o.version_id
       FROM down d JOIN recommendation_version v ON v.id = d.version_id
       JOIN recommendation_version w ON w.recommendation_id = v.recommendation_id
       JOIN paragraph_origin o ON o.origin_version_id = w.id AND o.origin_paragraph_id = d.id)
     SELECT root, id FROM down`,
    [versionId, changes.flatMap(({ paragraphId }) => paragraphId ?? [])],
  );
  const origins = new Map(rows.map(({ root, id }) => [id, root]));
  return copy.places.flatMap((paragraphId) => {
    const change = changes.find((one) => one.paragraphId === (paragraphId && origins.get(paragraphId)));
    return change ? { change, paragraphId } : [];
  });
}

/** Where its title is not translated, people read the original one. */
export function isUncorrected(
  { change, paragraphId }: CopiedChange,
  { locale }: Corrigendum,
  copy: ShownText,
): boolean {
  return mayHaveMistake(copy.wordsAt(paragraphId, locale) ?? (paragraphId === null ? copy.title : undefined), change);
}
