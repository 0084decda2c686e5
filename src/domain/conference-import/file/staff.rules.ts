import type { LooseFile } from "./format.rules.js";
import { namesIn } from "./references.rules.js";
import { checkUnique, type Findings, readableItems } from "../../conference/checks/problem.rules.js";

/**
 * Checks that roles refer to existing round tables, that no person has a role twice, and that a round table has one
 * facilitator.
 */
export function checkStaff(found: Findings, file: LooseFile): void {
  const roundTables = namesIn(file.roundTables?.map((roundTable) => roundTable?.ref));
  const roles = readableItems(file.staff).flatMap(([member, one]) =>
    readableItems(one.roles).map(([index, { role, ...at }]) => ({
      member,
      path: ["staff", member, "roles", index],
      role,
      roundTable: "roundTable" in at ? at.roundTable : undefined,
    })),
  );
  for (const { path, roundTable } of roles) {
    if (roundTable === undefined || !roundTables || roundTables.has(roundTable)) continue;
    found.add([...path, "roundTable"], "The file has no round table with this ref.");
  }
  checkUnique(
    found,
    roles.map(({ member, path, role, roundTable }) => [path, role && `${member} ${role} ${roundTable ?? ""}`]),
    "This person already has this role.",
  );
  const facilitators = roles.filter(({ role }) => role === "FACILITATOR");
  const first = new Map<string, number>();
  for (const { path, member, roundTable } of facilitators) {
    if (roundTable === undefined) continue;
    if ((first.get(roundTable) ?? member) !== member) {
      found.add([...path, "roundTable"], "This round table already has a facilitator.");
    }
    first.set(roundTable, first.get(roundTable) ?? member);
  }
}
