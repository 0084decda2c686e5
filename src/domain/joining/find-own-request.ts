import type { EntityManager } from "typeorm";
import { queryPrepared } from "../../platform/database/prepared-statements.js";
import { countryNames, type NamesByTag } from "../conference/country-names.rules.js";
import { countryOf } from "../conference/country.types.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import { admissionsOf } from "../round-table/admission.policy.js";
import { OwnJoinRequest } from "./joining.types.js";

type Row = Omit<OwnJoinRequest, "country"> & {
  conferenceId: string;
  countryCode: string | null;
  ownNames: NamesByTag | null;
};

// One statement, so that a request is never missed while it is being admitted.
const OWN_REQUEST = `
  SELECT o.*, f.title, f.title_translations AS "titleTranslations" FROM (
    SELECT r.conference_id AS "conferenceId", false AS "isAdmitted", r.number, r.name,
      r.country_code AS "countryCode", d.country_names AS "ownNames", NULL::uuid AS "roundTableId"
    FROM join_request r
    LEFT JOIN delegation d ON d.conference_id = r.conference_id AND d.country_code = r.country_code
    WHERE r.secret_hash = $1 AND r.expires_at > now() AND NOT r.is_admitted
    UNION ALL
    SELECT a.conference_id, true, NULL, a.display_name, NULL, NULL, (
      SELECT (array_agg(round_table_id))[1] FROM (${admissionsOf("p.account_id = c.account_id")}) own HAVING count(*) = 1)
    FROM access_code c JOIN account a ON a.id = c.account_id WHERE c.code_hash = $1 AND ${VALID_CODE}
  ) o JOIN conference f ON f.id = o."conferenceId"`;

/** Returns the request that waits with this secret, or the access that it has given; null if there is neither. */
export async function findOwnRequest(
  tx: EntityManager,
  secretHash: Buffer,
): Promise<(OwnJoinRequest & { conferenceId: string }) | null> {
  const [row] = await queryPrepared<Row>(tx, "own_join_request", OWN_REQUEST, [secretHash]);
  if (!row) return null;
  const { countryCode, ownNames } = row;
  const names = countryCode ? (ownNames ?? countryNames(countryCode)) : null;
  const country = countryOf({ countryCode, countryNames: names, bureau: null });
  return Object.assign(new OwnJoinRequest(), row, { country });
}
