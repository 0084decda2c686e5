import type { Reader } from "../../platform/database/database.js";
import { forEachKey, queryPrepared } from "../../platform/database/prepared-statements.js";
import { type Context, joinKey, orderByKey } from "../../platform/graphql/context.js";
import { rowBy, rowsBy } from "../../platform/graphql/row-loaders.js";
import { admissionOf } from "../round-table/admission.policy.js";
import { presentDelegationIds } from "../round-table/quorum-status.js";
import { byDelegation } from "../conference/delegations/delegation.loaders.js";
import type { StoredRules } from "../conference/rule-sets/rule-set.rules.js";
import { TALLY, TOOK_PART } from "./ballot-counts.js";
import type { Ballot } from "./ballot.entity.js";
import type { Tally } from "./majority.rules.js";
import { rollsOf } from "./proof.js";
import type { RollLine } from "./proof.rules.js";
import { BallotEligibility } from "./votes/vote.entity.js";

/** The eligible delegations of each ballot. The order does not reveal who voted first. */
export const eligibleDelegationsOf = rowsBy(BallotEligibility, "ballotId", {
  orderBy: `ballot_eligibility.call_order, ${byDelegation("ballot_eligibility")}`,
});

/** Single delegations in the list of a ballot; null if a delegation is not on the list. */
export const eligibilityOf = rowBy(BallotEligibility, ["ballotId", "delegationId"]);

interface OutlookBasis extends Tally {
  readonly id: string;
  readonly stored: StoredRules;
  readonly eligible: number;
}

const OUTLOOK_BASIS = forEachKey(
  ["id"],
  `SELECT b.id, v.for, v.against, v.abstain, (SELECT rules FROM rule_set WHERE id = b.rule_set_id) AS stored,
          (SELECT count(*)::int FROM ballot_eligibility WHERE ballot_id = b.id) AS eligible
   FROM ballot b CROSS JOIN LATERAL (${TALLY}) v WHERE b.id = k.id`,
);

/** What the outlook of each ballot depends on. It is read after every vote, so it does without the costly count of presence. */
export async function outlookBasisOf(reader: Reader, ballotIds: readonly string[]): Promise<(OutlookBasis | null)[]> {
  const rows = await reader.read((tx) => queryPrepared<OutlookBasis>(tx, "outlook_basis", OUTLOOK_BASIS, [ballotIds]));
  return orderByKey(ballotIds, rows, (row) => row.id);
}

/** The lists whose hash is the `rollHash` of the decisions. */
export async function provenRoll(reader: Reader, ballotIds: readonly string[]): Promise<RollLine[][]> {
  return reader.read((tx) => rollsOf(tx, ballotIds));
}

/** How many eligible delegations of each closed ballot were absent at the close and took no part. */
export async function absentCountOf(reader: Reader, ballotIds: readonly string[]): Promise<number[]> {
  const rows: { id: string; absent: number }[] = await reader.read((tx) =>
    tx.query(
      `SELECT e.ballot_id AS id, count(*)::int AS absent FROM ballot_eligibility e
       WHERE e.ballot_id = ANY($1) AND NOT e.present_at_close AND NOT ${TOOK_PART} GROUP BY e.ballot_id`,
      [ballotIds],
    ),
  );
  return orderByKey(ballotIds, rows, (row) => row.id).map((row) => row?.absent ?? 0);
}

/** Numbers of eligible delegations that are absent now. */
interface Departed {
  readonly id: string;
  /** Those that have voted. Always 0 in a secret ballot. */
  readonly afterVoting: number;
  /** How many can have voted, judged only by what everybody sees: when they left, and the turnout until then. */
  readonly atMost: number;
}

const DEPARTED = forEachKey(
  ["id"],
  `SELECT k.id, gone.voted AS "afterVoting",
     CASE b.mode WHEN 'SECRET' THEN gone.since_opening ELSE least(gone.since_opening,
       (SELECT count(DISTINCT delegation_id)::int FROM vote_record WHERE ballot_id = b.id AND at <= gone.last_at)) END AS "atMost"
   FROM ballot b CROSS JOIN LATERAL (
     SELECT count(*) FILTER (WHERE b.mode <> 'SECRET' AND ${TOOK_PART})::int AS voted,
       count(*) FILTER (WHERE went.at >= b.opened_at)::int AS since_opening, max(went.at) AS last_at
     FROM ballot_eligibility e CROSS JOIN LATERAL (
       SELECT max(at) AS at FROM presence_record WHERE seat_id = ANY(ARRAY(
         SELECT id FROM seat WHERE round_table_id = b.round_table_id AND delegation_id = e.delegation_id))
     ) went
     WHERE e.ballot_id = b.id AND e.delegation_id <> ALL(${presentDelegationIds("b.round_table_id")})
   ) gone WHERE b.id = k.id`,
);

export async function departedFrom(reader: Reader, ballotIds: readonly string[]): Promise<(Departed | null)[]> {
  const rows = await reader.read((tx) => queryPrepared<Departed>(tx, "departed_from_ballot", DEPARTED, [ballotIds]));
  return orderByKey(ballotIds, rows, (row) => row.id);
}

/** `Ballot.subject`, which is not loaded with the ballot. */
export async function subjectOf(reader: Reader, ballotIds: readonly string[]): Promise<(string | null)[]> {
  const rows: { id: string; subject: string | null }[] = await reader.read((tx) =>
    tx.query("SELECT id, subject FROM ballot WHERE id = ANY($1)", [ballotIds]),
  );
  return orderByKey(ballotIds, rows, (row) => row.id).map((row) => row?.subject ?? null);
}

/** The viewer's own delegation in the list of those that may vote in a ballot; null if it is not in the list. */
export async function ownEligibility(context: Context, ballot: Ballot): Promise<BallotEligibility | null> {
  const seat = (await admissionOf(context, ballot.roundTableId))?.seat;
  return seat ? context.load(eligibilityOf, joinKey(ballot.id, seat.delegationId)) : null;
}
