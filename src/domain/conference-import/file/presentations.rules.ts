import type { LooseFile } from "./format.rules.js";
import { checkLanguages } from "./references.rules.js";
import { checkUnique, type Findings, type Path, readableItems } from "../../conference/checks/problem.rules.js";
import { PERSON } from "./sentences/people.rules.js";
import { AGENDA } from "./sentences/programme.rules.js";

type RoundTable = NonNullable<NonNullable<LooseFile["roundTables"]>[number]>;
type Presentation = NonNullable<NonNullable<NonNullable<RoundTable["agenda"]>[number]>["presentation"]>;

/** Checks the presentation of an agenda item: the languages of its abstract, and its speakers. */
export function checkPresentation(found: Findings, path: Path, presentation: Presentation, file: LooseFile): void {
  const { abstract, speakers } = presentation;
  if (abstract && Object.keys(abstract).length === 0) found.add([...path, "abstract"], AGENDA.abstractEmpty, "MISSING");
  checkLanguages(found, [...path, "abstract"], abstract ?? {}, file);
  const people = peopleIn(file);
  const places = readableItems(speakers).map(([index, speaker]) => [[...path, "speakers", index], speaker] as const);
  for (const [place, speaker] of places) {
    if ("ref" in speaker === "name" in speaker) found.add(place, AGENDA.speakerUnnamed, "MISSING");
    if (people && speaker.ref !== undefined && !people.has(speaker.ref))
      found.add([...place, "ref"], PERSON.unknown, "UNKNOWN_REFERENCE");
  }
  checkUnique(
    found,
    places.map(([place, { ref }]) => [[...place, "ref"], ref]),
    AGENDA.speakerRepeated,
  );
}

/** The refs of all delegates and members of staff; null if one of the lists is invalid. */
function peopleIn({ delegations, staff }: LooseFile): ReadonlySet<string | undefined> | null {
  if (!delegations || !staff) return null;
  const delegates = readableItems(delegations).flatMap(([, one]) => readableItems(one.delegates));
  return new Set([...delegates, ...readableItems(staff)].map(([, { ref }]) => ref));
}
