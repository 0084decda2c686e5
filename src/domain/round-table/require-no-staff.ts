import type { EntityManager } from "typeorm";
import { isOnStaff } from "../identity/functions.policy.js";
import { refuseViewer } from "../refusals.js";

/** Throws `NotEntitled` if one of these people belongs to the secretariat, is a credentials officer or a translator, or has an appointment. */
export async function requireNoStaff(
  tx: EntityManager,
  participationIds: readonly string[],
  advice: string,
): Promise<void> {
  if (participationIds.length === 0) return;
  const [person]: { id: string; name: string }[] = await tx.query(
    `SELECT id, display_name AS name FROM participation p WHERE id = ANY($1) AND ${isOnStaff("p")} ORDER BY id LIMIT 1`,
    [participationIds],
  );
  if (person) refuseViewer("PERSON_IS_STAFF", `${person.name} also belongs to the staff. ${advice}`, [person]);
}
