import type { EntityManager } from "typeorm";
import { anyOf, queryPrepared } from "../../platform/database/prepared-statements.js";
import type { NamesByTag } from "../conference/countries/country-names.rules.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import { admissionsOf } from "../round-table/admission.policy.js";
import { ownRoundTableOf } from "../split/split.loaders.js";
import { countryOfRequest } from "./joining.loaders.js";
import { OwnJoinRequest } from "./joining.types.js";

type Row = Omit<OwnJoinRequest, "country"> & {
  conferenceId: string;
  countryCode: string | null;
  ownNames: NamesByTag | null;
};

// One statement, so that a request is never missed while it is being admitted.
const ownRequestOf = (hash: string): string => `
  SELECT o.*, f.title, f.title_translations AS "titleTranslations" FROM (
    SELECT r.conference_id AS "conferenceId", false AS "isAdmitted", r.number, r.name,
      r.country_code AS "countryCode", d.country_names AS "ownNames", r.organisation,
      NULL AS "representedCountryCode", NULL::uuid AS "roundTableId"
    FROM join_request r
    LEFT JOIN delegation d ON d.conference_id = r.conference_id AND d.country_code = r.country_code
    WHERE r.secret_hash = ${hash} AND r.expires_at > now() AND NOT r.is_admitted
    UNION ALL
    SELECT a.conference_id, true, NULL, a.display_name, NULL, NULL, NULL,
      (SELECT n.country_code FROM participation p JOIN delegate d ON d.participation_id = p.id AND d.withdrawn_at IS NULL
       JOIN delegation n ON n.id = d.delegation_id WHERE p.account_id = a.id), coalesce(
      (SELECT (array_agg(round_table_id))[1] FROM (${admissionsOf("p.account_id = c.account_id")}) own HAVING count(*) = 1),
      (SELECT id FROM (${ownRoundTableOf("c.account_id", "a.conference_id")}) found WHERE EXISTS (
        SELECT FROM round_table t JOIN agenda_item i ON i.round_table_id = t.id
        WHERE t.conference_id = a.conference_id AND i.plenary_item_id IS NOT NULL)))
    FROM access_code c JOIN account a ON a.id = c.account_id WHERE c.code_hash = ${hash} AND ${VALID_CODE}
  ) o JOIN conference f ON f.id = o."conferenceId"`;

/** Returns the request that waits with this secret, or the access that it has given; null if there is neither. */
export async function findOwnRequest(tx: EntityManager, secretHash: Buffer): Promise<OwnJoinRequest | null> {
  const [row] = await queryPrepared<Row>(tx, "own_join_request", ownRequestOf("$1"), [secretHash]);
  return row ? toOwnRequest(row) : null;
}

/**
 * Returns those of the secrets that are access codes, by their hashes in hexadecimal. Each has the access that it gives to this
 * conference, or null.
 */
export async function findUsedSecrets(
  tx: EntityManager,
  conferenceId: string,
  secretHashes: readonly Buffer[],
): Promise<Map<string, OwnJoinRequest | null>> {
  const rows = await queryPrepared<Row & { key: string }>(
    tx,
    "used_join_secrets",
    `SELECT encode(k.code_hash, 'hex') AS key, found.* FROM access_code k
     LEFT JOIN LATERAL (${ownRequestOf("k.code_hash")} OFFSET 0) found ON true WHERE k.code_hash = ${anyOf("$1", "bytea")}`,
    [secretHashes],
  );
  return new Map(rows.map(({ key, ...row }) => [key, row.conferenceId === conferenceId ? toOwnRequest(row) : null]));
}

export function toOwnRequest(row: Omit<Row, "conferenceId">): OwnJoinRequest {
  const { countryCode, organisation, ownNames } = row;
  const country = countryCode ? countryOfRequest({ countryCode, organisation }, ownNames) : null;
  return Object.assign(new OwnJoinRequest(), row, { country });
}
