import type { Reader } from "../../platform/database/database.js";
import { groupByKey } from "../../platform/graphql/context.js";
import type { ViewerRole } from "../round-table/admission.policy.js";

/** A place where the API names a person: for everybody with this role or more at a round table, or in a decision on a delegation. */
export type Mention =
  | { readonly id: string; readonly roundTableId: string; readonly role: ViewerRole }
  | { readonly id: string; readonly roundTableId: null; readonly delegationId: string };

/** The places that name each person. The ids are those of participations and of delegates. */
export async function mentionsOf(reader: Reader, ids: readonly string[]): Promise<Mention[][]> {
  const rows: Mention[] = await reader.read((tx) => tx.query(FIND_MENTIONS, [ids]));
  return groupByKey(ids, rows, (row) => row.id);
}

/** Each part selects by id, so that PostgreSQL need not read whole tables. UNION removes repeated rows. */
const FIND_MENTIONS = `
  WITH person AS (SELECT id, id AS delegate_id FROM delegate WHERE id = ANY($1)
                  UNION ALL SELECT participation_id, id FROM delegate WHERE participation_id = ANY($1))
  SELECT participation_id AS id, round_table_id AS "roundTableId", 'OBSERVER' AS role, NULL::uuid AS "delegationId"
    FROM appointment WHERE participation_id = ANY($1) AND (ended_at IS NULL OR is_in_record AND role <> 'OBSERVER')
  UNION SELECT presiding_id, id, 'OBSERVER', NULL FROM round_table WHERE presiding_id = ANY($1)
  UNION SELECT called_by_id, round_table_id, 'OBSERVER', NULL FROM roll_call WHERE called_by_id = ANY($1)
  UNION SELECT author_id, round_table_id, CASE audience WHEN 'PUBLIC' THEN 'OBSERVER' ELSE 'DELEGATE' END, NULL
    FROM comment WHERE author_id = ANY($1)
  UNION SELECT author_id, round_table_id, CASE state WHEN 'SET_ASIDE' THEN 'STAFF' ELSE 'OBSERVER' END, NULL
    FROM audience_question WHERE author_id = ANY($1) AND is_named AND state <> 'WITHDRAWN'
  UNION SELECT s.participation_id, p.round_table_id, 'OBSERVER', NULL
    FROM presentation_speaker s JOIN presentation p ON p.id = s.presentation_id WHERE s.participation_id = ANY($1)
  UNION SELECT p.id, i.round_table_id, 'OBSERVER', NULL FROM person p JOIN intervention i USING (delegate_id)
  UNION SELECT p.id, b.round_table_id, 'STAFF', NULL
    FROM person p JOIN read_in r USING (delegate_id) JOIN ballot b ON b.id = r.ballot_id
  UNION SELECT p.id, b.round_table_id, 'STAFF', NULL
    FROM read_in r JOIN ballot b ON b.id = r.ballot_id JOIN unnest($1::uuid[]) p(id) ON p.id IN (r.proposed_by_id, r.confirmed_by_id)
  UNION SELECT p.id, b.round_table_id, CASE WHEN a.confirmed_at IS NULL THEN 'STAFF' ELSE 'OBSERVER' END, NULL
    FROM annulment a JOIN ballot b ON b.id = a.ballot_id JOIN unnest($1::uuid[]) p(id) ON p.id IN (a.proposed_by_id, a.confirmed_by_id)
    WHERE a.withdrawn_at IS NULL
  UNION SELECT decided_by_id, NULL, NULL, delegation_id FROM credential_decision WHERE decided_by_id = ANY($1)
  UNION SELECT decided_by_id, NULL, NULL, delegation_id FROM voting_right_record WHERE decided_by_id = ANY($1)`;

/** The ids of the round tables that had a ballot under each rule set. */
export async function roundTablesUnder(reader: Reader, ruleSetIds: readonly string[]): Promise<string[][]> {
  const rows: { rule_set_id: string; round_table_id: string }[] = await reader.read((tx) =>
    tx.query("SELECT DISTINCT rule_set_id, round_table_id FROM ballot WHERE rule_set_id = ANY($1)", [ruleSetIds]),
  );
  return groupByKey(ruleSetIds, rows, (row) => row.rule_set_id).map((own) => own.map((row) => row.round_table_id));
}
