import { QUOTAS } from "../../quotas.rules.js";
import type { LooseFile } from "./format.rules.js";
import { namesIn } from "./references.rules.js";
import { checkUnique, type Findings, readableItems } from "../../conference/checks/problem.rules.js";
import { PERSON } from "./sentences/people.rules.js";
import { ROUND_TABLE } from "./sentences/programme.rules.js";

/**
 * Checks that roles refer to existing round tables, that no person has a role twice, and that a round table has one
 * facilitator.
 */
export function checkStaff(found: Findings, file: LooseFile): void {
  const roundTables = namesIn(file.roundTables?.map((roundTable) => roundTable?.ref));
  const people = [
    ...readableItems(file.staff).map(([index, one]) => [["staff", index], one.roles] as const),
    ...readableItems(file.delegations).flatMap(([at, { delegates }]) =>
      readableItems(delegates).map(([index, one]) => [["delegations", at, "delegates", index], one.roles] as const),
    ),
  ];
  const roles = people.flatMap(([place, own], member) =>
    readableItems(own).map(([index, { role, ...at }]) => ({
      member,
      path: [...place, "roles", index],
      role,
      roundTable: "roundTable" in at ? at.roundTable : undefined,
    })),
  );
  for (const [place, own] of people)
    if (readableItems(own).filter(([, role]) => "roundTable" in role).length > QUOTAS.appointmentsOfPerson)
      found.add([...place, "roles"], PERSON.tooManyRoles({ maximum: QUOTAS.appointmentsOfPerson }), "OUT_OF_RANGE");
  for (const { path, roundTable } of roles) {
    if (roundTable === undefined || !roundTables || roundTables.has(roundTable)) continue;
    found.add([...path, "roundTable"], ROUND_TABLE.unknown, "UNKNOWN_REFERENCE");
  }
  checkUnique(
    found,
    roles.map(({ member, path, role, roundTable }) => [path, role && `${member} ${role} ${roundTable ?? ""}`]),
    PERSON.roleRepeated,
  );
  const facilitators = roles.filter(({ role }) => role === "FACILITATOR");
  const first = new Map<string, number>();
  for (const { path, member, roundTable } of facilitators) {
    if (roundTable === undefined) continue;
    if ((first.get(roundTable) ?? member) !== member) {
      found.add([...path, "roundTable"], PERSON.facilitatorRepeated, "REPEATED");
    }
    first.set(roundTable, first.get(roundTable) ?? member);
  }
}
