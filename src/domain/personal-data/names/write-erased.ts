import type { Transaction } from "../../../event-log/transactions.js";
import type { Json } from "../../../platform/kernel/json.js";
import type { RuleSet as WrittenRuleSet } from "../../conference/checks/rule-set-format.rules.js";
import { Conference } from "../../conference/conference.entity.js";
import { Participation } from "../../conference/participation.entity.js";
import type { Rules } from "../../conference/rule-sets/rule-set.rules.js";
import { storeRuleSet } from "../../conference/rule-sets/store-rule-set.js";
import { storeNames } from "../../conference/write-participations.js";
import { ERASED } from "../../erased.rules.js";
import { keyOf, type Mention, type Row, type Sought } from "./find-mentions.js";
import type { Name } from "./name.rules.js";
import type { TypedFields } from "./typed-fields.js";

/** The most characters of a poll's question, which the table checks. */
const POLL_QUESTION = 300;

/** Writes the locked rows of one table without the name. */
export async function writeErased(
  tx: Transaction,
  { conferenceId, name }: Sought,
  fields: TypedFields,
  mentions: readonly Mention[],
): Promise<void> {
  const { table, kind, version } = fields;
  if (kind === "RULES") return replaceRules(tx, conferenceId, name, mentions[0]!);
  if (kind === "TRANSLATION") return deleteTranslations(tx, fields, mentions);
  const rows = mentions.map((mention) => ({ key: mention.key, row: erasedRow(name, mention) }));
  const columns = Object.keys(rows[0]!.row).join(", ");
  const [first] = (fields.key ?? "id").split(" ");
  await tx.query(
    `UPDATE ${table} x SET (${columns}) = (SELECT ${columns} FROM jsonb_populate_record(x, n.row))
     FROM jsonb_to_recordset($1::jsonb) n(key text, "row" jsonb) WHERE x.${first} = left(n.key, 36)::uuid AND ${keyOf(fields)} = n.key`,
    [JSON.stringify(rows)],
  );
  if (table === "conference") await keepPublishedTitle(tx, mentions[0]!.row);
  if (version) {
    const [owner, counter, column] = version;
    const ids = mentions.map(({ row }) => row[column]);
    await tx.query(`UPDATE ${owner} SET ${counter} = ${counter} + 1 WHERE id = ANY($1)`, [ids]);
  }
  if (kind === "API_TOKEN")
    for (const { key, row } of rows)
      for (const { id } of await tx.findBy(Participation, { apiTokenId: key }))
        await storeNames(tx, new Map([[id, row["name"] as string]]));
}

/** Returns the columns to write. All rows of a table have the same ones. */
function erasedRow(name: Name, { fields, row, typed }: Mention): Row {
  if (fields.isProved)
    return Object.fromEntries(Object.keys(typed).map((column, index) => [column, index === 0 ? ERASED : {}]));
  const erased = name.eraseIn(typed) as Row;
  switch (fields.table) {
    case "region": // a code is usually made of the name
      return {
        ...erased,
        code: name.isInCode(row["code"] as string)
          ? `REGION_${(row["id"] as string).slice(-8).toUpperCase()}`
          : row["code"]!,
      };
    case "delegation":
      return {
        ...erased,
        country_names: row["country_names"] && {
          ...(row["country_names"] as Row),
          ...(erased["country_names"] as Row),
        },
      } as Row;
    case "sitting": // calendars replace an entry only if its number has grown
      return { ...erased, changes: (row["changes"] as number) + 1 };
    case "presentation_speaker": // the office would say who it was
      return erased["name"] === row["name"] ? erased : { ...erased, office: null };
    case "poll":
      return { ...erased, question: [...(erased["question"] as string)].slice(0, POLL_QUESTION).join("") };
    default:
      return erased;
  }
}

/** The hash of published conclusions covers the title that the conference had then. */
async function keepPublishedTitle(tx: Transaction, before: Row): Promise<void> {
  await tx.query(
    `UPDATE conference c SET conclusions_title = $2, conclusions_titles = title_translations
     WHERE id = $1 AND conclusions_title IS NULL AND title <> $2
       AND EXISTS (SELECT FROM conclusions WHERE conference_id = c.id AND published_at IS NOT NULL)`,
    [before["id"], before["title"]],
  );
}

/** Rule sets never change, because decisions cite them. So the conference gets the next version. */
async function replaceRules(tx: Transaction, id: string, name: Name, { row, typed }: Mention): Promise<void> {
  const { title, citation, rules: sources } = name.eraseIn(typed) as Row;
  const { citations, majorities: cited } = sources as { citations: Json; majorities: (string | null)[] };
  const rules = row["rules"] as Partial<Rules>;
  const majorities = rules.majorities?.map((rule, index) =>
    cited[index] ? { ...rule, citation: cited[index] } : rule,
  );
  const erased = { ...rules, ...(rules.citations && { citations }), ...(majorities && { majorities }) };
  const seriesId = row["series_id"] as string;
  await tx.query("SELECT FROM series WHERE id = $1 FOR NO KEY UPDATE", [seriesId]);
  const ruleSetId = await storeRuleSet(tx, seriesId, {
    code: row["code"],
    title,
    citation,
    ...erased,
  } as WrittenRuleSet);
  await tx.update(Conference, { id }, { ruleSetId });
}

async function deleteTranslations(tx: Transaction, fields: TypedFields, mentions: readonly Mention[]): Promise<void> {
  const keys = mentions.map(({ key }) => key);
  const subjectIds = mentions.map(({ row }) => row["subject_id"]);
  await tx.query(`DELETE FROM ${fields.table} x WHERE subject_id = ANY($2) AND ${keyOf(fields)} = ANY($1)`, [
    keys,
    subjectIds,
  ]);
}
