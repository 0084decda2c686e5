import type { EntityManager } from "typeorm";
import { appointmentRole, CONFERENCE_ROLES, delegateRole } from "./role-names.rules.js";

/** A participant in the list that `npm run admin` prints. The id is needed to replace a lost access code. */
export interface ListedParticipant {
  readonly participationId: string;
  readonly name: string;
  /** For example "Head of delegation, Zambia; Facilitator of AFR". */
  readonly role: string;
}

interface Row {
  id: string;
  display_name: string;
  is_secretariat: boolean;
  is_credentials_officer: boolean;
  function: string | null;
  represented: string;
  appointments: { role: string; code: string }[] | null;
}

// Ids grow with time, so this is the order of the conference file: delegates, then staff.
const PARTICIPANTS = `
  SELECT p.id, p.display_name, p.is_secretariat, p.is_credentials_officer, d.function, coalesce(o.country_names ->> 'en', o.organisation) AS represented,
         (SELECT jsonb_agg(jsonb_build_object('role', a.role, 'code', t.code) ORDER BY t.position)
          FROM (SELECT round_table_id, role FROM appointment WHERE participation_id = p.id AND ended_at IS NULL
                UNION ALL SELECT round_table_id, 'TRANSLATOR' FROM translator WHERE participation_id = p.id) a
          JOIN round_table t ON t.id = a.round_table_id) AS appointments
  FROM participation p
  LEFT JOIN delegate d ON d.participation_id = p.id AND d.withdrawn_at IS NULL
  LEFT JOIN delegation o ON o.id = d.delegation_id
  WHERE p.conference_id = $1 AND p.api_token_id IS NULL ORDER BY p.id`;

export async function participantsOf(
  tx: Pick<EntityManager, "query">,
  conferenceId: string,
): Promise<ListedParticipant[]> {
  const rows: Row[] = await tx.query(PARTICIPANTS, [conferenceId]);
  return rows.map((row) => ({ participationId: row.id, name: row.display_name, role: roleOf(row) }));
}

function roleOf(row: Row): string {
  const roles = [
    ...(row.is_secretariat ? [CONFERENCE_ROLES.SECRETARIAT] : []),
    ...(row.is_credentials_officer ? [CONFERENCE_ROLES.CREDENTIALS_OFFICER] : []),
    ...(row.function ? [delegateRole(row.function, row.represented)] : []),
    ...(row.appointments ?? []).map(({ role, code }) => appointmentRole(role, code)),
  ];
  return roles.join("; ");
}
