import { LANGUAGES } from "../../conference/countries/country-names.rules.js";
import type { LooseFile } from "./format.rules.js";
import { checkUnique, type Findings, type Path, readableItems } from "../../conference/checks/problem.rules.js";
import { CONFERENCE } from "./sentences/conference.rules.js";
import { DELEGATION, PERSON } from "./sentences/people.rules.js";
import { ROUND_TABLE, AGENDA } from "./sentences/programme.rules.js";

/** Checks that a text has only translations into working languages. */
export function checkLanguages(found: Findings, path: Path, texts: object, file: LooseFile): void {
  const working = file.conference?.workingLanguages;
  if (!working || working.includes(undefined)) return;
  for (const language of LANGUAGES)
    if (language in texts && !working.includes(language))
      found.add([...path, language], CONFERENCE.notWorkingLanguage, "CONFLICT");
}

/**
 * Returns the values that other parts of the file may refer to; null if the list is invalid, so that references are
 * not checked.
 */
export function namesIn(list: readonly (string | undefined)[] | undefined): ReadonlySet<string> | null {
  return list ? new Set(list.filter((name) => name !== undefined)) : null;
}

/**
 * Checks that each `ref` is unique among delegations, round tables, agenda items, and people (delegates and staff
 * together).
 */
export function checkRefs(found: Findings, file: LooseFile): void {
  const delegations = readableItems(file.delegations);
  const roundTables = readableItems(file.roundTables);
  checkUnique(
    found,
    delegations.map(([index, one]) => [["delegations", index, "ref"], one.ref]),
    DELEGATION.refRepeated,
  );
  checkUnique(
    found,
    roundTables.map(([index, one]) => [["roundTables", index, "ref"], one.ref]),
    ROUND_TABLE.refRepeated,
  );
  checkUnique(
    found,
    roundTables.flatMap(([roundTable, { agenda }]) =>
      readableItems(agenda).map(
        ([item, { ref }]) => [["roundTables", roundTable, "agenda", item, "ref"], ref] as const,
      ),
    ),
    AGENDA.refRepeated,
  );
  checkUnique(
    found,
    [
      ...delegations.flatMap(([at, { delegates }]) =>
        readableItems(delegates).map(
          ([index, one]) => [["delegations", at, "delegates", index, "ref"], one.ref] as const,
        ),
      ),
      ...readableItems(file.staff).map(([index, one]) => [["staff", index, "ref"], one.ref] as const),
    ],
    PERSON.refRepeated,
  );
}
