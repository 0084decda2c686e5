import type { Sheet } from "./findings.js";
import type { BallotRow, DecisionRow, SeatRow } from "./rows.js";

/**
 * Microseconds. The time of a presence record is the start of its transaction, but the record takes effect only when
 * the transaction has locked the round table. So a record with a time before the close may have taken effect after it.
 * A statement may take three seconds, and waiting for a lock two. Records that are older than both together took effect
 * before the close; for newer records it is uncertain.
 */
const UNCERTAIN = 5_000_000;

type Presence = "PRESENT" | "ABSENT" | "UNCERTAIN";

/** Replays all check-ins and check-outs, and compares them with the stored numbers and marks of present delegations. */
export function checkPresence(
  sheet: Sheet,
  ballot: BallotRow,
  decision: DecisionRow,
  seats: readonly SeatRow[],
  comparesTimes: boolean,
): void {
  const { compare, none } = bound(sheet);
  compare(
    "PRESENCE",
    `${ballot.presentAtOpen} present at the opening`,
    `${decision.presentAtOpen} present at the opening`,
  );
  const marked = ballot.roll.filter((row) => row.presentAtClose === true).length;
  if ((ballot.ruleSet.quorum.basis ?? "MEMBERS") !== "MEMBERS") {
    sheet.note(
      "Presence is measured on accredited delegations here, and credentials may have changed since: not replayed.",
    );
    return;
  }
  if (seats.length !== decision.members)
    return sheet.note(
      `The tables have ${seats.length} member seats for the time of the ballot, which counted ${decision.members}, so presence was not checked.`,
    );
  // All delegations on the list are members, so the stored number of present members must be at least the number of
  // marks.
  none("PRESENCE", "delegations marked present at the close beyond the number of those present", [
    ...Array<null>(Math.max(0, marked - decision.presentAtClose)),
  ]);
  if (comparesTimes) replayPresence(sheet, ballot, decision, seats);
}

function replayPresence(sheet: Sheet, ballot: BallotRow, decision: DecisionRow, seats: readonly SeatRow[]): void {
  const { compare, none } = bound(sheet);
  // Delegations that took part and then left count as present, but their mark says that they were not checked in.
  const participants = decision.countingVersion === 1 ? new Set<string>() : participantsOf(ballot);
  const eligible = new Set(ballot.roll.map((row) => row.delegation));
  const eligibleAtOpen = new Set(ballot.roll.flatMap((row) => (row.admittedAt === null ? row.delegation : [])));
  const beyondMarks = ballot.presentAtOpen - ballot.roll.filter((row) => row.presentAtOpen).length;
  const countsAll = { presentAtOpen: beyondMarks > 0, presentAtClose: false };
  if (beyondMarks > 0 && decision.countingVersion >= 3)
    sheet.note(
      `Delegations without a vote that count as present at the opening: ${beyondMarks}. That is right only for a ballot that was open during the upgrade to 0.7.0.`,
    );
  const moments = [
    { name: "opening", at: ballot.openedAt, count: ballot.presentAtOpen, mark: "presentAtOpen" },
    { name: "close", at: decision.decidedAt, count: decision.presentAtClose, mark: "presentAtClose" },
  ] as const;
  for (const { name, at, count, mark } of moments) {
    const states = new Map(seats.map((seat) => [seat.delegation, presenceAt(seat, at)]));
    const voters = mark === "presentAtOpen" ? eligibleAtOpen : eligible;
    const counting = [...states].filter(([one]) => decision.countingVersion < 3 || countsAll[mark] || voters.has(one));
    const values = counting.map(([delegation, state]): Presence =>
      mark === "presentAtClose" && participants.has(delegation) ? "PRESENT" : state,
    );
    const least = values.filter((state) => state === "PRESENT").length;
    const most = least + values.filter((state) => state === "UNCERTAIN").length;
    if (count < least || count > most)
      compare("PRESENCE", `${range(least, most)} present at the ${name}`, `${count} present at the ${name}`);
    else if (least !== most)
      sheet.note(
        `${most - least} delegations checked in or out within five seconds before the ${name}: between ${least} and ${most} were present, and ${count} were counted.`,
      );
    const wrong = ballot.roll.filter((row) => {
      const state = states.get(row.delegation);
      const isMarked = row[mark];
      return state && state !== "UNCERTAIN" && isMarked !== null && isMarked !== (state === "PRESENT");
    });
    // Delegations that were admitted late were not on the list at the opening, so their mark is not checked.
    const counted = mark === "presentAtOpen" ? wrong.filter((row) => row.admittedAt === null) : wrong;
    none("PRESENCE", `delegations on the roll whose mark at the ${name} is not what their check-ins say`, counted);
  }
}

/** Returns the delegations that voted or objected. */
export function participantsOf({ votes, objections, roll }: BallotRow): Set<string> {
  const voted = roll.filter((row) => row.voted);
  return new Set([...votes, ...objections, ...voted].map((row) => row.delegation));
}

/** Returns whether a delegation was present, that is, whether at least one of its delegates was checked in. */
export function presenceAt(seat: SeatRow, moment: number): Presence {
  const byDelegate = new Map<string, { certain: number; possible: number[] }>();
  for (const { delegate, number, at } of seat.records) {
    if (at > moment) continue;
    const known = byDelegate.get(delegate) ?? { certain: 0, possible: [] };
    byDelegate.set(delegate, known);
    if (at < moment - UNCERTAIN) known.certain = Math.max(known.certain, number);
    else known.possible.push(number);
  }
  let might = false;
  for (const { certain, possible } of byDelegate.values()) {
    // The uncertain records took effect in the order of their numbers, so each of them may have been the latest at that
    // moment.
    const newest = [certain, ...possible.filter((number) => number > certain)];
    const isIn = newest.map((number) => number % 2 === 1);
    if (isIn.every(Boolean)) return "PRESENT";
    might ||= isIn.some(Boolean);
  }
  return might ? "UNCERTAIN" : "ABSENT";
}

const range = (least: number, most: number): string => (least === most ? `${least}` : `${least} to ${most}`);

function bound(sheet: Sheet): Pick<Sheet, "compare" | "none"> {
  return { compare: sheet.compare.bind(sheet), none: sheet.none.bind(sheet) };
}
