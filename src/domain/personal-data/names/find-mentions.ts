import type { EntityManager } from "typeorm";
import type { Json } from "../../../platform/kernel/json.js";
import { countryName } from "../../conference/countries/country-names.rules.js";
import type { Rules } from "../../conference/rule-sets/rule-set.rules.js";
import { conferenceRows } from "../conference-rows.js";
import { type NameMention, NameMentionKind } from "./name-mention.types.js";
import type { Name } from "./name.rules.js";
import { TYPED_FIELDS, type TypedFields } from "./typed-fields.js";

export const MAX_NAME_MENTIONS = 200;
/** How many characters an excerpt has on each side of the name. */
const CONTEXT = 80;

/** What to look for. */
export interface Sought {
  readonly conferenceId: string;
  readonly name: Name;
  /** The participations of the person, if there are any. */
  readonly personIds: readonly string[];
}

export type Row = { readonly [column: string]: Json };

export interface Mention extends NameMention {
  readonly fields: TypedFields;
  /** The values of the primary key in one text. */
  readonly key: string;
  readonly row: Row;
  /** The part of the row that people have typed. */
  readonly typed: Row;
}

export const SLIDES: TypedFields = { table: "slides", kind: "SLIDES", columns: "" };

/** Returns all rows that have the name. They are compared here, because PostgreSQL's case and accents depend on its locale. */
export async function findMentions(tx: EntityManager, sought: Sought): Promise<Mention[]> {
  const conditions = new Map((await conferenceRows(tx)).map(({ table, condition }) => [table, condition]));
  const mentions = [await findSlides(tx, sought)];
  for (const fields of TYPED_FIELDS) {
    const { table, rows = conditions.get(table)!, only = "true", columns } = fields;
    const condition = `(${rows}) AND (${only}) AND num_nonnulls(${columns.replaceAll(" ", ", ")}) > 0`;
    mentions.push(await readMentions(tx, sought.name, fields, `${condition} ORDER BY 1`, sought.conferenceId));
  }
  const kinds = Object.values(NameMentionKind);
  return mentions.flat().sort((a, b) => kinds.indexOf(a.kind) - kinds.indexOf(b.kind));
}

/** Locks rows that were found before, and returns those that still have the name. */
export function lockMentions(tx: EntityManager, name: Name, fields: TypedFields, keys: string[]): Promise<Mention[]> {
  const [first] = (fields.key ?? "id").split(" ");
  const condition = `x.${first} = ANY(ARRAY(SELECT left(key, 36)::uuid FROM unnest($1::text[]) key))
    AND ${keyOf(fields)} = ANY($1) ORDER BY 1 FOR NO KEY UPDATE`;
  return readMentions(tx, name, fields, condition, keys);
}

/** SQL for `Mention.key` of the row `x`. Each key begins with an id. */
export const keyOf = ({ key = "id" }: TypedFields): string => `concat_ws('/', x.${key.replaceAll(" ", ", x.")})`;

async function readMentions(
  tx: EntityManager,
  name: Name,
  fields: TypedFields,
  condition: string,
  parameter: string | string[],
): Promise<Mention[]> {
  const { table, kind, columns } = fields;
  // Rows of the record are not written, and their other columns can be long.
  const read = kind === "RECORD" ? `(SELECT r FROM (SELECT x.${columns.replaceAll(" ", ", x.")}) r)` : "x";
  const sql = `SELECT ${keyOf(fields)} AS key, to_jsonb(${read}) AS row FROM ${table} x WHERE ${condition}`;
  const rows: { key: string; row: Row }[] = await tx.query(sql, [parameter]);
  return rows.flatMap(({ key, row }) => {
    const typed = typedPartOf(fields, row);
    const [wording] = name.wordingsIn(typed);
    if (wording === undefined) return [];
    const mentionId = `${kind}/${table}/${key}`;
    return { mentionId, kind: NameMentionKind[kind], excerpt: excerptOf(wording, name), fields, key, row, typed };
  });
}

/** Leaves out what Rotunda has written: a person can be called Jordan, or Simple. */
function typedPartOf({ table, columns }: TypedFields, row: Row): Row {
  const typed = Object.fromEntries(columns.split(" ").map((column) => [column, row[column]!]));
  if (table === "rule_set") {
    const { citations = {}, majorities = [] } = row["rules"] as Partial<Rules>;
    return { ...typed, rules: { citations, majorities: majorities.map(({ citation }) => citation ?? null) } as Json };
  }
  if (table !== "delegation" || row["country_names"] === null) return typed;
  const names = Object.entries(row["country_names"] as Record<string, string>);
  const own = names.filter(([tag, name]) => name !== countryName(row["country_code"] as string, tag));
  return { ...typed, country_names: Object.fromEntries(own) };
}

function excerptOf(wording: string, name: Name): string {
  const { start, end } = name.placesIn(wording)[0]!;
  const [from, to] = [Math.max(0, start - CONTEXT), end + CONTEXT];
  return `${from > 0 ? "… " : ""}${wording.slice(from, to).toWellFormed()}${to < wording.length ? " …" : ""}`;
}

/** Slides name their speakers, often in pictures, which nothing can search. */
async function findSlides(tx: EntityManager, { conferenceId, name, personIds }: Sought): Promise<Mention[]> {
  const rows: { id: string; title: string; names: (string | null)[]; isOwn: boolean | null }[] = await tx.query(
    `SELECT p.id, i.title, array_agg(s.name) AS names,
         bool_or(s.participation_id = ANY($2)) AS "isOwn"
       FROM round_table t JOIN presentation p ON p.round_table_id = t.id JOIN agenda_item i ON i.id = p.agenda_item_id
       JOIN presentation_speaker s ON s.presentation_id = p.id
       WHERE t.conference_id = $1 AND EXISTS (SELECT FROM slides WHERE presentation_id = p.id) GROUP BY p.id, i.id ORDER BY p.id`,
    [conferenceId, personIds],
  );
  return rows
    .filter(({ names, isOwn }) => isOwn || name.wordingsIn(names).length > 0)
    .map(({ id, title }) => ({
      mentionId: `SLIDES/slides/${id}`,
      kind: NameMentionKind.SLIDES,
      excerpt: title,
      fields: SLIDES,
      key: id,
      row: { presentation_id: id },
      typed: {},
    }));
}
