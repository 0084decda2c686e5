import { REPRESENTATIVES } from "../conference/delegations/delegation.policy.js";
import { admissionsOf } from "../round-table/admission.policy.js";

/** SQL: the participation `me` is a person, not a program or a hall screen. */
export const IS_PERSON =
  "me.api_token_id IS NULL AND NOT EXISTS (SELECT FROM hall_screen WHERE participation_id = me.id)";

/**
 * SQL for FROM: participations as `me`, with their `rights` as they are now. `discusses` has the round tables where
 * `viewerRoleOf` is not OBSERVER. `takes_part` is false for people who have left their delegation and have no other function.
 */
export const PEOPLE = `participation me CROSS JOIN LATERAL (
  SELECT own.delegation_id, tables.admitted, tables.discusses,
         own.function IN ('${REPRESENTATIVES.join("', '")}') AND NOT me.is_secretariat AS represents,
         me.is_secretariat OR me.is_credentials_officer OR own.id IS NOT NULL OR tables.admitted IS NOT NULL AS takes_part
  FROM (
    SELECT array_agg(round_table_id) AS admitted,
           array_agg(round_table_id) FILTER (WHERE is_secretariat OR 'OBSERVER' <> ANY(roles) OR (seat_id IS NOT NULL AND delegation_kind = 'MEMBER')) AS discusses
    FROM (${admissionsOf("p.id = me.id")}) admission
  ) tables LEFT JOIN delegate own ON own.participation_id = me.id AND own.withdrawn_at IS NULL OFFSET 0
) rights`;

/** SQL: `me` may see what concerns a round table, or the whole conference if the expression is NULL. */
export const isConcernedBy = (roundTableId: string): string =>
  `(rights.takes_part AND (${roundTableId} IS NULL OR ${roundTableId} = ANY(rights.admitted)))`;

/** SQL: `mayReadComment` for `me`. */
export const readsComment = (roundTableId: string, audience: string): string =>
  `${roundTableId} = ANY(CASE ${audience} WHEN 'PUBLIC' THEN rights.admitted ELSE rights.discusses END)`;

/**
 * SQL for FROM and WHERE: the notices that people may see now, as `item`. Callers append a condition that selects `me`. Lists,
 * counts, read marks and the subscription all use it, so they agree. Nothing has to be changed when somebody loses a right.
 * OFFSET 0 makes PostgreSQL use the index. With a join, it can read the whole table for each person while its statistics are old.
 */
export const VISIBLE_NOTICES = `${PEOPLE}
  CROSS JOIN LATERAL (SELECT * FROM notice WHERE participation_id = me.id OFFSET 0) item
  WHERE ${isConcernedBy("item.round_table_id")}
    AND (item.delegation_id IS NULL OR item.delegation_id = rights.delegation_id)
    AND CASE
      WHEN item.kind IN ('ANNULMENT_PROPOSED', 'CORRIGENDUM_PROPOSED', 'CORRIGENDUM_CARRIED', 'CORRIGENDUM_NOT_CARRIED') THEN (
        SELECT (item.kind <> 'ANNULMENT_PROPOSED' OR t.state NOT IN ('CLOSED', 'CANCELLED'))
          AND (SELECT kind FROM trail_entry WHERE scope_id = t.conference_id ORDER BY number DESC LIMIT 1) IS DISTINCT FROM 'TRAIL_CLOSED'
        FROM round_table t WHERE t.id = item.round_table_id)
      WHEN item.comment_id IS NOT NULL THEN (
        SELECT c.withdrawn_at IS NULL AND r.removed_at IS NULL AND ${readsComment("c.round_table_id", "c.audience")}
        FROM comment c JOIN recommendation r ON r.id = c.recommendation_id
        WHERE c.id = item.comment_id)
      WHEN item.idea_id IS NOT NULL THEN (SELECT i.withdrawn_at IS NULL FROM idea i WHERE i.id = item.idea_id)
      WHEN coalesce(item.breakout_id, item.ballot_id, item.spoken_entry_id) IS NOT NULL THEN true
      WHEN item.amendment_id IS NOT NULL THEN (
        SELECT r.removed_at IS NULL
        FROM amendment a JOIN recommendation r ON r.id = a.recommendation_id WHERE a.id = item.amendment_id)
      WHEN item.proposal_id IS NOT NULL THEN (
        SELECT r.removed_at IS NULL
        FROM proposal o JOIN recommendation r ON r.id = o.recommendation_id WHERE o.id = item.proposal_id)
      WHEN item.recommendation_id IS NOT NULL THEN (
        SELECT r.removed_at IS NULL FROM recommendation r WHERE r.id = item.recommendation_id)
      WHEN item.bilateral_request_id IS NOT NULL THEN rights.represents
      WHEN item.sitting_ids IS NOT NULL THEN EXISTS (
        SELECT FROM sitting s WHERE s.id = ANY(item.sitting_ids) AND ${isConcernedBy("s.round_table_id")})
      ELSE item.announcement_id IS NOT NULL END`;
