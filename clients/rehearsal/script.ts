import { createHash } from "node:crypto";
import { SeededRandom } from "./random.js";
import { SUBJECTS } from "./phrases.js";
import { REGIONS, regionSizes } from "./regions.js";
import { writeBreakoutScript } from "./script-breakout.js";
import { writePresentationScript } from "./script-presentation.js";
import { writeRoundTableScript } from "./script-round-table.js";
import { writeYearScript } from "./script-year.js";
import type { Delegation, Script } from "./script-types.js";

export interface ScriptOptions {
  readonly seed: number;
  /** 5 to 196. */
  readonly delegations: number;
  /** Agenda items of each regional round table, 1 to 8. */
  readonly rounds: number;
}

/** Writes the script of a simulated conference. The same options give the same script on every machine. */
export function writeScript({ seed, delegations: count, rounds }: ScriptOptions): Script {
  const random = SeededRandom.forPart(seed, "conference");
  const delegations = regionSizes(count).flatMap((size, at) => members(at, size, random));
  const refs = delegations.map(({ ref }) => ref);
  const pending = random.sample(refs, Math.round(refs.length * 0.03));
  const subjects = random.shuffled(SUBJECTS);
  const tables = REGIONS.map((region, at) => {
    // Pairs of regions have the same subjects, so that the plenary gets texts to merge.
    const ownSubjects = Array.from(
      { length: rounds },
      (_, item) => subjects[(item + Math.floor(at / 2)) % subjects.length]!,
    );
    const seated = delegations.filter(({ table, isFree }) => table === region.roundTableRef && !isFree);
    return writeRoundTableScript({
      ref: region.roundTableRef,
      code: region.roundTableCode,
      members: seated.map(({ ref }) => ref),
      subjects: ownSubjects,
      isPlenary: false,
      random: SeededRandom.forPart(seed, region.code),
    });
  });
  const plenarySubjects = subjects.filter((one) =>
    tables.some(({ items }) => items.some(({ subject }) => subject === one)),
  );
  const seated = delegations.filter(({ isFree }) => !isFree).map(({ ref }) => ref);
  const plenary = writeRoundTableScript({
    ref: "plenary",
    code: "PLEN",
    members: seated,
    subjects: plenarySubjects,
    isPlenary: true,
    random: SeededRandom.forPart(seed, "plenary"),
  });
  const presentation = writePresentationScript(seated, SeededRandom.forPart(seed, "presentation"));
  const year = writeYearScript(seated, plenarySubjects.length, SeededRandom.forPart(seed, "year"));
  const breakouts = tables.map(({ code, arrivals }) =>
    writeBreakoutScript(
      arrivals.map(({ who }) => who),
      SeededRandom.forPart(seed, `breakout ${code}`),
    ),
  );
  return { seed, delegations, pending, tables, plenary, presentation, breakouts, year };
}

/** Returns a short hash of a script, to compare two runs. */
export function scriptFingerprint(script: Script): string {
  return createHash("sha256").update(JSON.stringify(script)).digest("hex").slice(0, 12);
}

/** Returns the first delegations of a region. If there are two or more, one of them stays free for a person who wants to try it. */
function members(at: number, size: number, random: SeededRandom): Delegation[] {
  const { code, roundTableRef, countries } = REGIONS[at]!;
  const chosen = countries.slice(0, size);
  const free = size >= 2 ? random.pick(chosen) : null;
  return chosen.map((country) => ({
    ref: country.toLowerCase(),
    country,
    region: code,
    table: roundTableRef,
    isFree: country === free,
  }));
}
