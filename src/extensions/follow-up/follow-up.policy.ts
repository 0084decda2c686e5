import type { Reader } from "../../platform/database/database.js";
import { type Context, joinKey, orderByKey, splitKeys } from "../../platform/graphql/context.js";
import type { DelegateFunction } from "../../domain/conference/delegations/delegate.entity.js";
import { DelegationKind } from "../../domain/conference/delegations/delegation.entity.js";
import { REPRESENTATIVES } from "../../domain/conference/delegations/delegation.policy.js";
import { viewerOf } from "../../domain/identity/viewer.policy.js";
import { regionAsKnown, regionForEdition } from "./kept-regions.js";

/** A person in the follow-up of a series of conferences. An account takes part in one conference. */
export interface FollowUpViewer {
  readonly account_id: string;
  readonly conference_id: string;
  readonly series_id: string;
  /** The number of the person's conference. The person sees the conclusions of this conference and of earlier ones. */
  readonly number: number;
  readonly is_secretariat: boolean;
  /** The person's delegation; null for staff, also for members of the secretariat who have added themselves to one. */
  readonly delegation_id: string | null;
  readonly country_code: string | null;
  readonly region_id: string | null;
  readonly kind: DelegationKind | null;
  readonly function: DelegateFunction | null;
  /** Whether the person's country has people at a newer conference of the series. They act for it from then on. */
  readonly is_succeeded: boolean;
}

const VIEWERS = `
  SELECT p.account_id, p.conference_id, c.series_id, c.number, p.is_secretariat, o.id AS delegation_id, o.country_code, o.region_id, o.kind, m.function,
    EXISTS (
      SELECT FROM conference n JOIN delegation x ON x.conference_id = n.id JOIN delegate y ON y.delegation_id = x.id
      WHERE n.series_id = c.series_id AND n.number > c.number AND x.country_code = o.country_code AND y.withdrawn_at IS NULL
    ) AS is_succeeded
  FROM participation p JOIN conference c ON c.id = p.conference_id
  LEFT JOIN delegate m ON m.participation_id = p.id AND m.withdrawn_at IS NULL AND NOT p.is_secretariat
  LEFT JOIN delegation o ON o.id = m.delegation_id
  WHERE p.account_id = ANY($1)`;

/**
 * SQL condition: the viewer `v` may read `item`, a report or an action with the values of its newest one. This is the only place
 * that decides it, for actions, reports and all numbers. A report for a region stays with the region for which it was written.
 */
const mayRead = (item: string): string => `(
  v.is_secretariat OR coalesce(v.country_code = a.country_code, false) AND NOT v.is_succeeded OR ${item}.audience = 'ALL'
  OR ${item}.audience = 'REGION' AND v.region_id = ${regionAsKnown(`${item}.region_id`)})`;

/** SQL: each viewer `v` with the actions `a` of the editions `e`. `d` is the country as a member of the viewer's conference. */
const ACTIONS_OF_VIEWERS = `(${VIEWERS}) v
  JOIN conference e ON e.series_id = v.series_id AND e.number <= v.number AND (v.is_secretariat OR v.delegation_id IS NOT NULL)
  JOIN round_table t ON t.conference_id = e.id JOIN recommendation r ON r.round_table_id = t.id
  JOIN action a ON a.recommendation_id = r.id
  LEFT JOIN delegation d ON d.conference_id = v.conference_id AND d.country_code = a.country_code AND d.kind = 'MEMBER' AND d.withdrawn_at IS NULL`;

/**
 * SQL table of the actions that each of the accounts $1 may read. The audience of the newest report decides. `region_id` is the
 * region in which it counts. That and `position` are null if the country is not a member at the conference of the account.
 */
export const READABLE_ACTIONS = `(
  SELECT v.account_id, a.id, a.recommendation_id, e.id AS conference_id, a.country_code, a.status, d.position,
    ${regionForEdition("e.id")} AS region_id
  FROM ${ACTIONS_OF_VIEWERS} WHERE ${mayRead("a")}
)`;

/** SQL table of the reports on the actions $2 that each of the accounts $1 may read. */
export const READABLE_REPORTS = `(
  SELECT v.account_id, g.* FROM ${ACTIONS_OF_VIEWERS} JOIN progress_report g ON g.action_id = a.id
  WHERE a.id = ANY($2) AND ${mayRead("a")} AND ${mayRead("g")}
)`;

/** Returns each account's place in the follow-up; null for an administrator of the server. */
export async function followUpViewers(
  reader: Reader,
  accountIds: readonly string[],
): Promise<(FollowUpViewer | null)[]> {
  const rows: FollowUpViewer[] = await reader.read((tx) => tx.query(VIEWERS, [accountIds]));
  return orderByKey(accountIds, rows, (row) => row.account_id);
}

/** Whether each account may read each action. A key contains both ids. */
export async function areReadable(reader: Reader, keys: readonly string[]): Promise<boolean[]> {
  const rows: { account_id: string; id: string }[] = await reader.read((tx) =>
    tx.query(`SELECT account_id, id FROM ${READABLE_ACTIONS} a WHERE id = ANY($2)`, splitKeys(keys)),
  );
  const readable = new Set(rows.map((row) => joinKey(row.account_id, row.id)));
  return keys.map((key) => readable.has(key));
}

export async function mayReadAction(context: Context, { id }: { readonly id: string }): Promise<boolean> {
  return context.load(areReadable, joinKey(viewerOf(context).accountId, id));
}

/** Whether the viewer represents a member country. Whether somebody at a newer conference does so now is another question. */
export function isRepresentative({ kind, function: own }: FollowUpViewer): boolean {
  return kind === DelegationKind.MEMBER && own !== null && REPRESENTATIVES.includes(own);
}
