import type { Locale, ProgrammePlanQuery, SittingInput, SittingKind } from "../../../api/generated/types.js";
import type { Sitting } from "../../../features/programme/entries.js";
import { findSaved, isSame, rebase } from "../../../parts/forms/rebase.js";
import { readTitles, titleIn, type Titles, writeTitles } from "../../../features/planning/titles.js";

export type Plan = NonNullable<ProgrammePlanQuery["conference"]>;

/** The values of a sitting that the secretariat can change. */
export interface SittingValues {
  readonly roundTableId: string | null;
  readonly kind: SittingKind;
  readonly titles: Titles;
  readonly room: string;
  readonly startsAt: string | null;
  readonly endsAt: string | null;
  readonly interpretation: readonly Locale[];
  readonly isCancelled: boolean;
  /** The number of tables for bilateral meetings. */
  readonly bilateralTables: number;
}

/** A change that is not saved yet. */
export interface Change {
  /** The id of the sitting; for a new one a text that begins with "new". */
  readonly id: string;
  /** The values that the user saw when changing them; null for a new sitting. */
  readonly seen: SittingValues | null;
  readonly values: SittingValues;
  /** How a new sitting was sent: see `findSaved`. */
  readonly sent?: readonly SittingInput[];
}

const toMoment = (at: string | null): string | null => at && new Date(at).toISOString();

/** Returns the values of a sitting. A sitting with the title of its round table has no title of its own. */
export function valuesOf(sitting: Plan["sittings"][number], plan: Plan): SittingValues {
  const { roundTable, kind, room, startsAt, endsAt, interpretation, isCancelled, originalTitle, bilateralTables } =
    sitting;
  const isOfRoundTable = plan.roundTables.some(
    (one) => one.id === roundTable?.id && one.originalTitle === originalTitle,
  );
  return {
    roundTableId: roundTable?.id ?? null,
    kind,
    titles: isOfRoundTable ? {} : readTitles(sitting),
    room: room ?? "",
    startsAt: toMoment(startsAt),
    endsAt: toMoment(endsAt),
    interpretation,
    isCancelled,
    bilateralTables,
  };
}

/** Returns the changes with another one. A change that changes nothing disappears. */
export function addChange(changes: readonly Change[], change: Change): Change[] {
  const others = changes.filter(({ id }) => id !== change.id);
  return change.seen && isSame(change.seen, change.values) ? others : [...others, change];
}

const toNewInput = (sitting: Plan["sittings"][number], plan: Plan): SittingInput =>
  toInput({ id: "new", seen: null, values: valuesOf(sitting, plan) });

/** Notes in the new sittings how they are sent now, except those that could not be distinguished from a present one. */
export const noteSent = (changes: readonly Change[], plan: Plan): Change[] =>
  changes.map((change) => {
    const input = toInput(change);
    const isDistinct = !plan.sittings.some((sitting) => isSame(input, toNewInput(sitting, plan)));
    return change.seen === null && isDistinct ? { ...change, sent: [...(change.sent ?? []), input] } : change;
  });

/** Gives new sittings that were saved, although the response was lost, the ids that they have now. */
export function identifySaved(changes: readonly Change[], plan: Plan): Change[] {
  const saved = findSaved(changes, plan.sittings, (sitting) => toNewInput(sitting, plan));
  return changes.map((change) => {
    const sitting = saved.get(change.id);
    return sitting ? { id: sitting.id, seen: valuesOf(sitting, plan), values: change.values } : change;
  });
}

/** A change laid over the present programme. */
export interface RebasedChange extends Change {
  /** The present values, if others have changed them since the user saw them. */
  readonly changedByOthers: SittingValues | null;
}

/** Lays the changes over the present programme, so that nothing is lost if others have changed it. */
export function rebaseChanges(changes: readonly Change[], plan: Plan): RebasedChange[] {
  const sittings = new Map(plan.sittings.map((sitting) => [sitting.id, sitting]));
  return changes.flatMap((change) => {
    const sitting = sittings.get(change.id);
    if (!change.seen || !sitting) return [{ ...change, changedByOthers: null }];
    const present = valuesOf(sitting, plan);
    const values = rebase(change.seen, change.values, present);
    if (isSame(values, present)) return [];
    return [{ ...change, values, changedByOthers: isSame(change.seen, present) ? null : present }];
  });
}

/** Returns the sittings as they will be after the changes. */
export function applyChanges(plan: Plan, changes: readonly Change[], locale: Locale): Sitting[] {
  const changed = new Map(changes.map((change) => [change.id, change.values]));
  const present = plan.sittings.map((sitting) => {
    const values = changed.get(sitting.id);
    return values ? { ...sitting, ...shownValues(values, plan, locale) } : sitting;
  });
  const added = changes
    .filter(({ seen }) => seen === null)
    .map(({ id, values }) => ({
      __typename: "Sitting" as const,
      id,
      isMine: values.roundTableId === null,
      roundTable: values.roundTableId === null ? null : { __typename: "RoundTable" as const, id: values.roundTableId },
      ...shownValues(values, plan, locale),
    }));
  return [...present, ...added];
}

function shownValues(values: SittingValues, { roundTables }: Plan, locale: Locale) {
  const { roundTableId, titles, kind, room, startsAt, endsAt, interpretation, isCancelled, bilateralTables } = values;
  const title = titleIn(titles, locale) || (roundTables.find(({ id }) => id === roundTableId)?.title ?? "");
  return {
    title,
    kind,
    room: room || null,
    startsAt,
    endsAt,
    interpretation: [...interpretation],
    isCancelled,
    bilateralTables,
  };
}

/** Returns the changes as the API expects them. */
export const toInput = ({ id, seen, values }: Change): SittingInput => ({
  ...(seen ? { id } : {}),
  ...writeTitles(values.titles),
  roundTableId: values.roundTableId,
  kind: values.kind,
  room: values.room.trim() || null,
  startsAt: values.startsAt,
  endsAt: values.endsAt,
  interpretation: [...values.interpretation],
  isCancelled: values.isCancelled,
  bilateralTables: values.bilateralTables,
});
