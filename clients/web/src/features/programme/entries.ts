import { roundTablesWithoutSitting } from "../../../../../common/programme.js";
import type { BilateralRequestListFragment, ProgrammeFieldsFragment } from "../../api/generated/types.js";
import { phaseOf } from "../../parts/time/next-sitting.js";
import type { Day } from "./days.js";

export type Conference = ProgrammeFieldsFragment & Partial<Pick<BilateralRequestListFragment, "bilateralRequests">>;
export type Sitting = Conference["sittings"][number];

/** A row of the programme. A round table that has no sitting yet has one with its own id. */
export interface Entry extends Sitting {
  readonly isPanel: boolean;
  /** The bilateral meeting of the user's delegation. */
  readonly meeting: NonNullable<Conference["bilateralRequests"]>[number] | undefined;
}

/** Stands in the address for the sittings without a time. */
export const NO_DAY = "none";

export const hasSitting = ({ id, roundTable }: Sitting): boolean => id !== roundTable?.id;

export function entriesOf(conference: Conference): Entry[] {
  const { sittings, roundTables, bilateralRequests, programmeVersion } = conference;
  const unplanned = roundTablesWithoutSitting(conference).map(({ __typename, id, title }): Sitting => ({
    __typename: "Sitting",
    id,
    title,
    kind: "MEETING",
    startsAt: null,
    endsAt: null,
    room: null,
    interpretation: [],
    bilateralTables: 0,
    isCancelled: false,
    // Only the secretariat is admitted where it is not expected.
    isMine: programmeVersion === null,
    roundTable: { __typename, id },
  }));
  const panelIds = new Set(roundTables.filter(({ kind }) => kind === "PANEL").map(({ id }) => id));
  return [...sittings, ...unplanned].map((sitting) => {
    const meeting = bilateralRequests?.find((request) => request.sitting?.id === sitting.id);
    // The requests are loaded more often than the sittings.
    const isMine = sitting.bilateralTables > 0 && sitting.kind === "MEETING" ? meeting !== undefined : sitting.isMine;
    return { ...sitting, isMine, meeting, isPanel: panelIds.has(sitting.roundTable?.id ?? "") };
  });
}

/** Returns the day that is asked for. Otherwise it is the first on which something is still to come, or the very first. */
export function dayToShow(days: readonly Day<Entry>[], asked: string | null, now: number): Day<Entry> | undefined {
  const isToCome = (entry: Entry): boolean => !entry.isCancelled && phaseOf(entry, now) !== "over";
  return (
    days.find(({ date }) => (date ?? NO_DAY) === asked) ??
    days.find(({ date, sittings }) => date !== null && sittings.some(isToCome)) ??
    days[0]
  );
}

/** Adds a day of the conference that is asked for and has no sitting, so that a link to it does not open another one. */
export function withDay(
  days: readonly Day<Entry>[],
  date: string | null,
  { startsOn, endsOn }: Pick<Conference, "startsOn" | "endsOn">,
): readonly Day<Entry>[] {
  if (!date || !/^\d{4}-\d\d-\d\d$/.test(date) || Number.isNaN(Date.parse(date))) return days;
  if (date < startsOn || date > endsOn || days.some((day) => day.date === date)) return days;
  const earlier = days.filter((day) => day.date !== null && day.date < date);
  return [...earlier, { date, sittings: [] }, ...days.slice(earlier.length)];
}
