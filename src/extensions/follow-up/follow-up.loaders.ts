import { editionsUpTo } from "../../domain/conclusions/earlier-conclusions.js";
import type { Reader } from "../../platform/database/database.js";
import { columnsOf, toEntity } from "../../platform/database/prepared-statements.js";
import { type Context, groupByKey, joinKey, splitKeys } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { conferenceById } from "../../domain/conference/conference.loaders.js";
import type { Conference } from "../../domain/conference/conference.entity.js";
import { Delegation } from "../../domain/conference/delegations/delegation.entity.js";
import { conclusionsOf } from "../../domain/conclusions/conclusions.loaders.js";
import { Action, ProgressReport } from "./action.entity.js";
import { READABLE_ACTIONS, READABLE_REPORTS } from "./follow-up.policy.js";
import { regionForEdition } from "./kept-regions.js";

export const actionById = rowBy(Action, "id");

/** The actions of a country for a conclusion. A key contains the id of the recommendation and the code of the country. */
export const actionsOfCountry = rowsBy(Action, ["recommendationId", "countryCode"], { orderBy: "id" });

/** The reports on an action that an account may read, the newest first. A key contains the ids of the account and of the action. */
export async function reportsFor(reader: Reader, keys: readonly string[]): Promise<ProgressReport[][]> {
  const rows = await reader.read(async (tx) => {
    const found: { account_id: string }[] = await tx.query(
      `SELECT r.account_id, ${columnsOf(tx, ProgressReport, "r")} FROM ${READABLE_REPORTS} r ORDER BY r.number DESC`,
      splitKeys(keys),
    );
    return found.map((row) => ({ accountId: row.account_id, report: toEntity(tx, ProgressReport, row) }));
  });
  const groups = groupByKey(keys, rows, ({ accountId, report }) => joinKey(accountId, report.actionId));
  return groups.map((group) => group.map(({ report }) => report));
}

/** How many actions of a region an account may read, by status. */
export interface ActionCounts {
  readonly regionId: string | null;
  /** How many countries have these actions. */
  readonly countries: number;
  /** How many of them are not at the conference of the account. They have no region. */
  readonly absentCountries: number;
  readonly planned: number;
  readonly inProgress: number;
  readonly done: number;
  readonly dropped: number;
}

/** The numbers for a conclusion. A key contains the ids of the account and of the recommendation. */
export const countsOfConclusion = countsBy("recommendation_id");
/** The numbers for all conclusions of a conference together. A key contains the ids of the account and of the conference. */
export const countsOfEdition = countsBy("conference_id");

function countsBy(subject: "recommendation_id" | "conference_id") {
  const statement = `
    SELECT account_id AS "accountId", ${subject} AS "subjectId", region_id AS "regionId",
      count(DISTINCT country_code)::int AS countries,
      (count(DISTINCT country_code) FILTER (WHERE position IS NULL))::int AS "absentCountries",
      (count(*) FILTER (WHERE status = 'PLANNED'))::int AS planned,
      (count(*) FILTER (WHERE status = 'IN_PROGRESS'))::int AS "inProgress",
      (count(*) FILTER (WHERE status = 'DONE'))::int AS done,
      (count(*) FILTER (WHERE status = 'DROPPED'))::int AS dropped
    FROM ${READABLE_ACTIONS} a WHERE ${subject} = ANY($2) GROUP BY 1, 2, 3`;
  return async (reader: Reader, keys: readonly string[]): Promise<ActionCounts[][]> => {
    const rows: (ActionCounts & { accountId: string; subjectId: string })[] = await reader.read((tx) =>
      tx.query(statement, splitKeys(keys)),
    );
    return groupByKey(keys, rows, (row) => joinKey(row.accountId, row.subjectId));
  };
}

/** The region in which each member of a conference counts for an edition. A key contains the ids of both. */
export async function regionsOfMembers(
  reader: Reader,
  keys: readonly string[],
): Promise<{ regionId: string | null }[][]> {
  const rows: { conference: string; edition: string; regionId: string | null }[] = await reader.read((tx) =>
    tx.query(
      `SELECT k.conference, k.edition, ${regionForEdition("k.edition")} AS "regionId"
       FROM unnest($1::uuid[], $2::uuid[]) k(conference, edition)
       JOIN delegation d ON d.conference_id = k.conference AND d.kind = 'MEMBER' AND d.withdrawn_at IS NULL`,
      splitKeys(keys),
    ),
  );
  return groupByKey(keys, rows, ({ conference, edition }) => joinKey(conference, edition));
}

/** The conferences of a series up to this one that have published conclusions, the newest first. */
export async function editionsWithConclusions(context: Context, conferenceId: string): Promise<Conference[]> {
  const ids = await context.load(editionsUpTo, conferenceId);
  const conclusions = await Promise.all(ids.map((id) => context.load(conclusionsOf, id)));
  const published = ids.filter((_, index) => conclusions[index]!.length > 0);
  return Promise.all(published.map(async (id) => (await context.load(conferenceById, id))!));
}

/**
 * The delegation of a country from which a viewer knows its name: that at the viewer's conference or, if there is none, at the
 * last one before it or at a later one. A key contains the id of the conference and the code of the country.
 */
export async function delegationOfCountry(reader: Reader, keys: readonly string[]): Promise<Delegation[]> {
  const rows = await reader.read(async (tx) => {
    const found: { conference: string }[] = await tx.query(
      `SELECT DISTINCT ON (k.conference, k.country) k.conference, ${columnsOf(tx, Delegation, "d")}
       FROM unnest($1::uuid[], $2::text[]) k(conference, country) JOIN conference c ON c.id = k.conference
       JOIN conference e ON e.series_id = c.series_id JOIN delegation d ON d.conference_id = e.id AND d.country_code = k.country
       ORDER BY k.conference, k.country, e.number > c.number, e.number DESC`,
      splitKeys(keys),
    );
    return found.map((row) => ({ conferenceId: row.conference, delegation: toEntity(tx, Delegation, row) }));
  });
  const byKey = new Map(rows.map((row) => [joinKey(row.conferenceId, row.delegation.countryCode!), row.delegation]));
  return keys.map((key) => byKey.get(key)!);
}
