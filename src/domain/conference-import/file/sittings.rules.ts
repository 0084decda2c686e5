import { dayOf } from "../../conference/clock-times.rules.js";
import { findClashes } from "../../programme/clashes.rules.js";
import type { LooseFile } from "./format.rules.js";
import { checkLanguages, namesIn } from "./references.rules.js";
import { checkUnique, type Findings, type Path, readableItems } from "../../conference/checks/problem.rules.js";
import { ROUND_TABLE, SITTING } from "./sentences/programme.rules.js";

type FileSitting = NonNullable<NonNullable<LooseFile["sittings"]>[number]>;

/** Checks the programme: times, references and clashes of its sittings, and the items that are planned for them. */
export function checkSittings(found: Findings, file: LooseFile): void {
  const sittings = readableItems(file.sittings);
  checkUnique(
    found,
    sittings.map(([index, { ref }]) => [["sittings", index, "ref"], ref]),
    SITTING.refRepeated,
  );
  const roundTables = namesIn(file.roundTables?.map((roundTable) => roundTable?.ref));
  for (const [index, sitting] of sittings) {
    const path = ["sittings", index];
    checkLanguages(found, [...path, "titles"], sitting.titles ?? {}, file);
    if (!sitting.outsideDays) checkDay(found, [...path, "startsAt"], sitting.startsAt ?? undefined, file);
    const { roundTable, kind, startsAt, endsAt } = sitting;
    if (roundTable !== undefined && roundTables && !roundTables.has(roundTable))
      found.add([...path, "roundTable"], ROUND_TABLE.unknown, "UNKNOWN_REFERENCE");
    if ("roundTable" in sitting && kind && kind !== "MEETING")
      found.add([...path, "kind"], SITTING.notMeeting, "CONFLICT");
    if ("roundTable" in sitting && (sitting.bilateralTables ?? 0) > 0)
      found.add([...path, "bilateralTables"], SITTING.noBilaterals, "CONFLICT");
    if (!("roundTable" in sitting) && !("title" in sitting))
      found.add([...path, "title"], SITTING.needsTitle, "MISSING");
    if (startsAt === null && endsAt) found.add([...path, "endsAt"], SITTING.endWithoutStart, "CONFLICT");
    if (startsAt && endsAt && Date.parse(endsAt) <= Date.parse(startsAt))
      found.add([...path, "endsAt"], SITTING.endsBeforeStart, "ENDS_BEFORE_START");
  }
  checkRoundTables(found, file, sittings);
  checkClashes(found, sittings);
}

/** Reports a time that is not on a day of the conference. */
export function checkDay(found: Findings, path: Path, time: string | undefined, file: LooseFile): void {
  const { startsOn, endsOn, timeZone } = file.conference ?? {};
  if (!time || !startsOn || !endsOn || !timeZone || endsOn < startsOn) return;
  const start = Date.parse(time);
  if (Number.isNaN(start)) return;
  const day = dayOf(new Date(start), timeZone);
  if (day >= startsOn && day <= endsOn) return;
  found.add(path, SITTING.outsideDays, "OUT_OF_RANGE");
}

/** Checks the sittings that agenda items name, and that a round table has its time and room in only one place. */
function checkRoundTables(found: Findings, file: LooseFile, sittings: readonly [number, FileSitting][]): void {
  for (const [index, { ref, room, startsAt, agenda }] of readableItems(file.roundTables)) {
    const own = sittings.filter(([, { roundTable }]) => roundTable !== undefined && roundTable === ref);
    for (const [key, value] of Object.entries({ room, startsAt }))
      if (value !== undefined && own.length > 0)
        found.add(["roundTables", index, key], SITTING.setInSittings, "CONFLICT");
    const refs = new Set(own.map(([, sitting]) => sitting.ref));
    for (const [item, { sitting }] of readableItems(agenda))
      if (sitting !== undefined && !refs.has(sitting))
        found.add(["roundTables", index, "agenda", item, "sitting"], SITTING.unknown, "UNKNOWN_REFERENCE");
  }
}

function checkClashes(found: Findings, sittings: readonly [number, FileSitting][]): void {
  const planned = sittings.map(([index, { roundTable, room, startsAt, endsAt }]) => ({
    index,
    id: String(index),
    roundTableId: roundTable ?? null,
    room: room ?? null,
    startsAt: startsAt ? new Date(startsAt) : null,
    endsAt: endsAt ? new Date(endsAt) : null,
    isCancelled: false,
  }));
  for (const { kind, sittings: two } of findClashes(planned, new Map())) {
    const later = two[1].index;
    const [key, sentence] = kind === "ROOM" ? ["room", SITTING.roomClash] : ["roundTable", SITTING.roundTableClash];
    found.add(["sittings", later, key], sentence, "CONFLICT");
  }
}
