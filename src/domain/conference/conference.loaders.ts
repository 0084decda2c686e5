import { type Context, joinKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import type { Reader } from "../../platform/database/database.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import { viewerOf } from "../identity/viewer.policy.js";
import { Conference } from "./conference.entity.js";
import { Participation } from "./participation.entity.js";
import { Region } from "./regions/region.entity.js";
import { RuleSet } from "./rule-sets/rule-set.entity.js";
import { Series } from "./series.entity.js";

export const conferenceById = rowBy(Conference, "id");

export const seriesById = rowBy(Series, "id");

export const regionById = rowBy(Region, "id");

export const ruleSetById = rowBy(RuleSet, "id");

export const participationById = rowBy(Participation, "id");

const participationByAccount = rowBy(Participation, ["accountId", "conferenceId"]);

/** The viewer's own participation in a conference; null if the viewer does not take part. */
export async function participationIn(context: Context, conferenceId: string): Promise<Participation | null> {
  return context.load(participationByAccount, joinKey(viewerOf(context).accountId, conferenceId));
}

/** All participations of each account. */
export const participationsOf = rowsBy(Participation, "accountId", { orderBy: "id" });

/** A code that somebody can type or scan, unlike those behind identity links and mails. */
const TYPED_CODE = `c.issuer IS NULL AND NOT c.is_for_mail AND ${VALID_CODE}`;

interface DelegatesWithout {
  /** Those with neither a valid code, nor an invitation, nor an identity link. */
  readonly access: number;
  /** Those without a valid code. */
  readonly code: number;
}

/** How many delegates of each conference lack a way to sign in. */
export async function delegatesWithout(reader: Reader, conferenceIds: readonly string[]): Promise<DelegatesWithout[]> {
  const rows: { id: string; access: number; code: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT p.conference_id AS id,
         count(*) FILTER (WHERE NOT EXISTS (SELECT FROM access_code c WHERE c.account_id = a.id AND ${VALID_CODE}))::int AS access,
         count(*) FILTER (WHERE NOT EXISTS (SELECT FROM access_code c WHERE c.account_id = a.id AND ${TYPED_CODE}))::int AS code
       FROM participation p JOIN delegate d ON d.participation_id = p.id JOIN account a ON a.id = p.account_id
       WHERE p.conference_id = ANY($1) AND d.withdrawn_at IS NULL
       GROUP BY p.conference_id`,
      [conferenceIds],
    ),
  );
  return conferenceIds.map((id) => rows.find((row) => row.id === id) ?? { access: 0, code: 0 });
}

/** Whether each account has an access code that works. Identity links and links in mails do not count. */
export async function hasAccessCode(reader: Reader, accountIds: readonly string[]): Promise<boolean[]> {
  const rows: { id: string }[] = await reader.read((tx) =>
    tx.query(
      `SELECT DISTINCT a.id FROM access_code c JOIN account a ON a.id = c.account_id WHERE a.id = ANY($1) AND ${TYPED_CODE}`,
      [accountIds],
    ),
  );
  const found = new Set(rows.map(({ id }) => id));
  return accountIds.map((id) => found.has(id));
}
