import type { EntityManager } from "typeorm";
import type { Locale } from "../../../platform/graphql/locale.js";
import { AmendmentText } from "../../../domain/recommendation/amendments/amendment-text.entity.js";
import { Stance } from "../../../domain/recommendation/amendments/positions/position.enums.js";
import {
  readSharedWordings,
  writePosition,
} from "../../../domain/recommendation/amendments/positions/stored-positions.js";
import { editsBetween } from "../../../domain/recommendation/amendments/word-edits.rules.js";

/** The positions on the amendments to one text of a demo conference, and their translations. */
export interface DemoPositions {
  /** The title of the text. */
  readonly text: string;
  /** In the order of the amendments, with the codes of countries. */
  readonly amendments: readonly {
    readonly support: readonly string[];
    readonly oppose: readonly string[];
    readonly translations: Translations;
  }[];
}

type Translations = Readonly<Partial<Record<Locale, string>>>;

/** Stores them without events, as an import does. */
export async function insertPositions(tx: EntityManager, conferenceId: string, data: DemoPositions): Promise<void> {
  const amendments: { id: string }[] = await tx.query(
    `SELECT a.id FROM amendment a JOIN recommendation r ON r.id = a.recommendation_id JOIN round_table t ON t.id = r.round_table_id
     WHERE t.conference_id = $1 AND r.title = $2 ORDER BY a.number`,
    [conferenceId, data.text],
  );
  const delegations: { id: string; country: string }[] = await tx.query(
    "SELECT id, country_code AS country FROM delegation WHERE conference_id = $1",
    [conferenceId],
  );
  for (const [index, { support, oppose, translations }] of data.amendments.entries()) {
    await insertTranslations(tx, amendments[index]!.id, translations);
    const wordings = await readSharedWordings(tx, amendments[index]!.id);
    for (const country of [...support, ...oppose]) {
      const { id: delegationId } = delegations.find((one) => one.country === country)!;
      const stance = support.includes(country) ? Stance.SUPPORT : Stance.OPPOSE;
      await writePosition(tx, wordings, { delegationId, isByStaff: false }, stance);
    }
  }
}

/** The amendment must replace one paragraph, which has these languages. The secretariat counts as the one who filed them. */
async function insertTranslations(tx: EntityManager, amendmentId: string, translations: Translations): Promise<void> {
  const paragraphs: { locale: Locale; before: string; number: number; filedById: string }[] = await tx.query(
    `SELECT x.locale, x.text AS before, a.number,
       (SELECT id FROM participation WHERE conference_id = t.conference_id AND is_secretariat LIMIT 1) AS "filedById"
     FROM amendment a JOIN round_table t ON t.id = a.round_table_id JOIN recommendation_version v USING (recommendation_id)
     JOIN paragraph_text x ON x.version_id = v.id AND x.paragraph_id = a.paragraph_id WHERE a.id = $1 AND x.locale = ANY($2)`,
    [amendmentId, Object.keys(translations)],
  );
  for (const { locale, before, number, filedById } of paragraphs) {
    const text = translations[locale]!;
    await tx.insert(AmendmentText, { amendmentId, locale, text, edits: editsBetween(before, text, number), filedById });
  }
}
