import type { PresenceSource } from "./presence-record.entity.js";

/** A check-in of one delegate, with its check-out. */
export interface CheckIn {
  /** The id of the presence record. */
  readonly id: string;
  readonly seatId: string;
  readonly delegationId: string;
  readonly delegateId: string;
  readonly number: number;
  readonly at: Date;
  /** Null while the delegate is checked in. */
  readonly endedAt: Date | null;
  readonly source: PresenceSource;
  readonly isCorrected: boolean;
  /** Whether it was made before today, in the time zone of the conference. */
  readonly isOfEarlierDay: boolean;
}

/**
 * Returns the check-in that last made a delegation present, with those of colleagues while it stayed; null if the
 * delegation has taken part since. A second correction finds nothing left, so it never reaches an earlier stay.
 * `checkIns`: those of the delegation, oldest first.
 */
export function lastStayToCorrect(checkIns: readonly CheckIn[], tookPartAt: Date | undefined): CheckIn[] | null {
  const stay = lastStay(checkIns).filter(({ isCorrected }) => !isCorrected);
  const [first] = stay;
  if (!first) return [];
  const hasDelegateAgreed = first.source !== "SELF" && stay.some(({ source }) => source === "SELF");
  return hasDelegateAgreed || isConfirmed(first, tookPartAt) ? null : stay;
}

/** Returns the check-ins at a region that a split or a move made during these of the plenary, unless the delegation has taken part since. */
export function copiesToCorrect(
  checkIns: readonly CheckIn[],
  originals: readonly CheckIn[],
  tookPartAt: Date | undefined,
): CheckIn[] {
  const isCopy = ({ source, delegateId, at }: CheckIn): boolean =>
    source === "SECRETARIAT" &&
    originals.some(
      (original) =>
        original.delegateId === delegateId && original.at <= at && !(original.endedAt && original.endedAt <= at),
    );
  return checkIns.filter((checkIn) => isCopy(checkIn) && !checkIn.isCorrected && !isConfirmed(checkIn, tookPartAt));
}

export const isOpen = ({ endedAt }: CheckIn): boolean => endedAt === null;

const isConfirmed = ({ at }: CheckIn, tookPartAt: Date | undefined): boolean => !!tookPartAt && tookPartAt >= at;

function lastStay(checkIns: readonly CheckIn[]): readonly CheckIn[] {
  let [start, presentUntil] = [0, -Infinity];
  for (const [index, { at, endedAt }] of checkIns.entries()) {
    if (at.getTime() >= presentUntil) start = index;
    presentUntil = Math.max(presentUntil, endedAt?.getTime() ?? Infinity);
  }
  return checkIns.slice(start);
}
