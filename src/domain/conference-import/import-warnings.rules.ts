import type { ConferenceFile } from "./conference-file.rules.js";
import { readFileText } from "./read-file-text.rules.js";

type Item = ConferenceFile["roundTables"][number]["agenda"][number];

const DAY = 86_400_000;
const DAYS_OF_GRACE = 14;

/** Returns warnings about things that a valid file may omit but that will probably be needed later. */
export function importWarnings(file: ConferenceFile): string[] {
  const roles = file.staff.flatMap((one) => one.roles);
  const warnings: string[] = [];
  if (!roles.some(({ role }) => role === "SECRETARIAT")) {
    const consequence =
      file.state === "PLANNED"
        ? "so nobody can open the conference"
        : "so nobody can close the conference or issue more access codes";
    warnings.push(`The file names no SECRETARIAT, ${consequence}.`);
  }
  const chaired = new Set(roles.flatMap((one) => (one.role === "FACILITATOR" ? [one.roundTable] : [])));
  for (const { ref, code } of file.roundTables)
    if (!chaired.has(ref)) warnings.push(`${code} has no FACILITATOR. Appoint one before it meets.`);
  const empty = file.delegations.filter(({ delegates }) => delegates.length === 0).map(({ ref }) => ref);
  if (empty.length > 0)
    warnings.push(`These delegations cannot speak or vote, because they have no delegates: ${named(empty)}.`);
  return [...warnings, ...recommendationsOf(file).flatMap(textWarnings)];
}

function textWarnings(recommendation: Item["recommendations"][number]): string[] {
  const { isDivided, notes } = readFileText(recommendation);
  const name = `The text “${recommendation.title}”`;
  if (!isDivided)
    return [`${name} becomes one paragraph, because its languages have different numbers of paragraphs or too many.`];
  if (notes.length === 0) return [];
  const more = notes.length > 3 ? ` There are ${notes.length - 3} more such places.` : "";
  return [
    `${name} needs a check. ${notes
      .slice(0, 3)
      .map(({ message }) => message)
      .join(" ")}${more}`,
  ];
}

/**
 * Returns when the access codes expire: 14 days after the last day of the conference, or after `now` if that is later.
 */
export function accessCodeExpiry(file: ConferenceFile, now: number): Date {
  const end = Date.parse(`${file.conference.endsOn}T24:00:00Z`);
  return new Date(Math.max(end, now) + DAYS_OF_GRACE * DAY);
}

export function agendaItemsOf(file: ConferenceFile): Item[] {
  return file.roundTables.flatMap(({ agenda }) => agenda);
}

export function recommendationsOf(file: ConferenceFile): Item["recommendations"] {
  return agendaItemsOf(file).flatMap(({ recommendations }) => recommendations);
}

function named(refs: readonly string[]): string {
  const shown = refs.slice(0, 10).join(", ");
  return refs.length > 10 ? `${shown} and ${refs.length - 10} more` : shown;
}
