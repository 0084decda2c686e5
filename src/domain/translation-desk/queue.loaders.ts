import type { EntityManager } from "typeorm";
import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import type { Locale } from "../../platform/graphql/locale.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { Translator } from "./desk.entity.js";
import { TranslationConsent } from "./machine/machine.entity.js";
import { readPassages } from "./read-passages.js";
import { type Circumstances, keyOf, type Task, tasksOf } from "./tasks.rules.js";

/** All work of one round table. */
export interface Queue extends Circumstances {
  readonly tasks: readonly Task[];
  /** By `keyOf`. */
  readonly claims: ReadonlyMap<string, readonly Claim[]>;
}

export interface Claim {
  readonly accountId: string;
  readonly name: string;
}

export async function queueOf(reader: Reader, roundTableIds: readonly string[]): Promise<Queue[]> {
  const queues: Queue[] = [];
  for (const id of roundTableIds) queues.push(await reader.read((tx) => readQueue(tx, id)));
  return queues;
}

interface Keyed {
  readonly subjectId: string;
  readonly part: string;
  readonly locale: Locale;
}

interface QueueRow {
  readonly locales: Locale[];
  readonly readLocales: Locale[];
  readonly isOver: boolean;
  readonly items: Record<string, number> | null;
  readonly requests: (Keyed & { readonly count: number })[] | null;
  readonly claims: (Keyed & Claim)[] | null;
}

const CIRCUMSTANCES = `
  SELECT c.working_languages AS locales, t.state IN ('CLOSED', 'CANCELLED') OR c.state = 'CLOSED' AS "isOver",
    ARRAY(SELECT DISTINCT locale FROM reading_language WHERE round_table_id = t.id) AS "readLocales",
    (SELECT json_object_agg(id, CASE state WHEN 'UNDER_DISCUSSION' THEN 0 WHEN 'PENDING' THEN 1 ELSE 2 END)
     FROM agenda_item WHERE round_table_id = t.id) AS items,
    (SELECT json_agg(r) FROM (SELECT subject_id AS "subjectId", part, locale, count(*) FROM translation_request
     WHERE round_table_id = t.id GROUP BY 1, 2, 3) r) AS requests,
    (SELECT json_agg(r) FROM (SELECT subject_id AS "subjectId", part, locale, p.account_id AS "accountId", p.display_name AS name
     FROM translation_claim k JOIN participation p ON p.id = k.participation_id
     WHERE k.round_table_id = t.id AND k.ends_at > now() ORDER BY p.id) r) AS claims
  FROM round_table t JOIN conference c ON c.id = t.conference_id WHERE t.id = $1`;

async function readQueue(tx: EntityManager, roundTableId: string): Promise<Queue> {
  const [row]: QueueRow[] = await tx.query(CIRCUMSTANCES, [roundTableId]);
  const claims = new Map<string, Claim[]>();
  for (const claim of row?.claims ?? [])
    claims.set(keyOf(claim, claim.locale), [...(claims.get(keyOf(claim, claim.locale)) ?? []), claim]);
  const passages = row ? await readPassages(tx, roundTableId) : [];
  return {
    tasks: tasksOf(row?.isOver ? passages.filter(({ inText }) => inText?.isAdopted) : passages, row?.locales ?? []),
    readLocales: row?.readLocales ?? [],
    itemRanks: new Map(Object.entries(row?.items ?? {})),
    requestCounts: new Map(row?.requests?.map((request) => [keyOf(request, request.locale), request.count])),
    claims,
  };
}

export interface ReaderCount {
  readonly roundTableId: string;
  readonly locale: Locale;
  readonly count: number;
}

/** Counts the delegations with a seat whose delegates follow each round table in a language. */
export async function readerCountsOf(reader: Reader, roundTableIds: readonly string[]): Promise<ReaderCount[][]> {
  const rows: ReaderCount[] = await reader.read((tx) =>
    tx.query(
      `SELECT l.round_table_id AS "roundTableId", l.locale, count(DISTINCT d.delegation_id)::int AS count
       FROM reading_language l JOIN delegate d ON d.participation_id = l.participation_id AND d.withdrawn_at IS NULL
       JOIN seat s ON s.round_table_id = l.round_table_id AND s.delegation_id = d.delegation_id AND s.ended_at IS NULL
       WHERE l.round_table_id = ANY($1) GROUP BY 1, 2`,
      [roundTableIds],
    ),
  );
  return groupByKey(roundTableIds, rows, (row) => row.roundTableId);
}

export const translatorsOf = rowsBy(Translator, "roundTableId", { orderBy: "participation_id" });

export const consentOf = rowBy(TranslationConsent, "conferenceId");

export const assignmentsOf = rowsBy(Translator, "participationId", { orderBy: "round_table_id" });
