import type { EntityManager } from "typeorm";
import { type Clash, type ExpectedPeople, findClashes } from "./clashes.rules.js";
import { Sitting } from "./sitting.entity.js";

/** SQL: the participations of the facilitator, the vice-chairs and the speakers who are expected at the sitting `n`. */
export const EXPECTED_PEOPLE = `
  SELECT participation_id FROM appointment
  WHERE round_table_id = n.round_table_id AND ended_at IS NULL AND role IN ('FACILITATOR', 'VICE_CHAIR')
  UNION SELECT participation_id FROM agenda_item i JOIN presentation p ON p.agenda_item_id = i.id
  JOIN presentation_speaker ON presentation_id = p.id
  WHERE i.sitting_id = n.id AND participation_id IS NOT NULL`;

/** Returns the clashes between the sittings of a conference. Speakers are expected at the sitting of their agenda item. */
export async function clashesIn(tx: EntityManager, conferenceId: string): Promise<Clash<Sitting>[]> {
  const rows: { id: string; people: string[]; small: string[] }[] = await tx.query(
    `SELECT n.id,
            ARRAY(${EXPECTED_PEOPLE}) AS people,
            ARRAY(SELECT s.delegation_id FROM seat s WHERE s.round_table_id = t.id AND s.ended_at IS NULL
                  AND (SELECT count(*) FROM delegate WHERE delegation_id = s.delegation_id AND withdrawn_at IS NULL) < 2) AS small
     FROM sitting n JOIN round_table t ON t.id = n.round_table_id AND t.state <> 'CANCELLED' WHERE n.conference_id = $1`,
    [conferenceId],
  );
  const expectedAt = new Map(
    rows.map(({ id, people, small }): [string, ExpectedPeople] => [id, { people, smallDelegations: small }]),
  );
  return findClashes(await tx.findBy(Sitting, { conferenceId }), expectedAt);
}
