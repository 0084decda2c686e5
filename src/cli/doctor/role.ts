import type { Client } from "pg";
import { excessRights, missingRights, requireCurrentTables } from "../../server/database-role/check-role.js";
import { accidentalOwner, RightsMissing } from "../../server/database-role/check-role.js";
import { currentRole } from "../../server/database-role/rights.js";
import { error, type Finding, ok, warning } from "./finding.js";

/** `isUsable`: a server could start with this role, so the checks that read the tables can run. */
export async function checkRole(client: Client): Promise<{ findings: Finding[]; isUsable: boolean }> {
  try {
    await requireCurrentTables(client);
  } catch (cause) {
    if (!(cause instanceof RightsMissing)) throw cause;
    return { findings: [error("role", cause.message)], isUsable: false };
  }
  const missing = await missingRights(client);
  if (missing) return { findings: [error("role", missing.message)], isUsable: missing.isReadable };
  const role = await currentRole(client);
  const { name, owner, isOwner } = role;
  const accident = accidentalOwner(role);
  if (owner === null || isOwner) return { findings: accident ? [warning("role", accident)] : [], isUsable: true };
  const excess = await excessRights(client, name);
  const restricted = ok("role", `${name} has the rights that a server needs, and cannot change the audit trail.`);
  return { findings: [excess === null ? restricted : warning("role", excess)], isUsable: true };
}
