import type { EntityManager } from "typeorm";

/** The rows of a conference ($1) in one table. */
export interface ConferenceRows {
  readonly table: string;
  readonly condition: string;
}

interface Table {
  readonly name: string;
  /** Only those that cannot be null. */
  readonly columns: readonly string[];
  /** Foreign keys whose columns cannot be null. */
  readonly parents: readonly { table: string; columns: string; referenced: string }[];
}

const ACCOUNTS = "SELECT id FROM account WHERE conference_id = $1";
const ROUND_TABLES = "SELECT id FROM round_table WHERE conference_id = $1";
const IS_LAST_EDITION = (series: string): string =>
  `${series} = (SELECT series_id FROM conference WHERE id = $1) AND NOT EXISTS (SELECT FROM conference WHERE series_id = ${series} AND id <> $1)`;

/** Where the general rules would be wrong. */
const CONDITIONS: Readonly<Record<string, string>> = {
  conference: "id = $1",
  account: "conference_id = $1",
  series: IS_LAST_EDITION("series.id"),
  rule_set: `${IS_LAST_EDITION("rule_set.series_id")} OR id IN (SELECT rule_set_id FROM conference WHERE id = $1
      UNION SELECT rule_set_id FROM ballot WHERE round_table_id IN (${ROUND_TABLES}))
    AND NOT EXISTS (SELECT FROM conference WHERE rule_set_id = rule_set.id AND id <> $1)
    AND NOT EXISTS (SELECT FROM ballot WHERE rule_set_id = rule_set.id AND round_table_id NOT IN (${ROUND_TABLES}))`,
  api_token: "NOT is_for_all_conferences AND id IN (SELECT api_token_id FROM participation WHERE conference_id = $1)",
  // Also the links from the agendas of later editions.
  agenda_conclusion: `agenda_item_id IN (SELECT id FROM agenda_item WHERE round_table_id IN (${ROUND_TABLES}))
    OR recommendation_id IN (SELECT id FROM recommendation WHERE round_table_id IN (${ROUND_TABLES}))`,
};

/** A table with one of these columns belongs to the conference by the first of them. */
const BY_COLUMN: readonly (readonly [string, string])[] = [
  ["conference_id", "= $1"],
  ["scope_id", "= $1"],
  ["round_table_id", `IN (${ROUND_TABLES})`],
  ["participation_id", "IN (SELECT id FROM participation WHERE conference_id = $1)"],
  ["account_id", `IN (${ACCOUNTS})`],
  ["presentation_id", `IN (SELECT id FROM presentation WHERE round_table_id IN (${ROUND_TABLES}))`],
];

/**
 * Returns for each table of Rotunda which rows belong to a conference. It reads the catalogue, so that it cannot miss a new
 * table: one without a column of `BY_COLUMN` belongs to the conference of its first parent, and without a parent to none.
 */
export async function conferenceRows(tx: Pick<EntityManager, "query">): Promise<ConferenceRows[]> {
  const tables = new Map(((await tx.query(TABLES)) as Table[]).map((table) => [table.name, table]));
  const conditionOf = ({ name, columns, parents }: Table): string | undefined => {
    const direct = BY_COLUMN.find(([column]) => columns.includes(column));
    if (name in CONDITIONS || direct) return CONDITIONS[name] ?? direct!.join(" ");
    const parent = parents.find(({ table }) => table !== name && tables.has(table));
    const ofParent = parent && conditionOf(tables.get(parent.table)!);
    return ofParent && `(${parent.columns}) IN (SELECT ${parent.referenced} FROM ${parent.table} WHERE ${ofParent})`;
  };
  return [...tables.values()].flatMap((table) => {
    const condition = conditionOf(table);
    return condition ? [{ table: table.name, condition }] : [];
  });
}

const namesOf = (relation: string, numbers: string): string => `(
  SELECT string_agg(quote_ident(attname), ', ' ORDER BY array_position(${numbers}, attnum)) FROM pg_attribute
  WHERE attrelid = ${relation} AND attnum = ANY(${numbers}))`;

const TABLES = `
  SELECT t.oid::regclass::text AS name,
    ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = t.oid AND attnum > 0 AND attnotnull) AS columns,
    ARRAY(SELECT json_build_object('table', k.confrelid::regclass::text,
            'columns', ${namesOf("k.conrelid", "k.conkey")}, 'referenced', ${namesOf("k.confrelid", "k.confkey")})
          FROM pg_constraint k WHERE k.conrelid = t.oid AND k.contype = 'f'
            AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = t.oid AND attnum = ANY(k.conkey) AND NOT attnotnull)
          ORDER BY k.conkey) AS parents
  FROM pg_class t WHERE t.relkind = 'r' AND t.relnamespace = (SELECT relnamespace FROM pg_class WHERE oid = 'conference'::regclass)
  ORDER BY 1`;
