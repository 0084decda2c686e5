import { type AttendanceCounts, attendanceSentence } from "../../attendance/attendance-sentence.js";
import type { Block } from "../../document.js";
import type { MessageKey, Wording } from "../../wording.js";
import { listedSeats, type Seat } from "../attendance.js";
import { nameOf, sortByName } from "../query.js";

/** How many attended, and the names of the delegations of `seats`. The attendance list has the times. */
export function attendanceBlocks(counts: AttendanceCounts, seats: readonly Seat[], wording: Wording): Block[] {
  // A past conference that was imported has no check-ins, which does not mean that nobody attended.
  const listed = seats.some((seat) => seat.firstCheckedInAt) ? listedSeats(sortByName(seats, wording)) : [];
  const group = (key: MessageKey, isMember: boolean, hasAttended: boolean): Block[] => {
    const names = listed
      .filter((seat) => (seat.delegation.kind === "MEMBER") === isMember && !!seat.firstCheckedInAt === hasAttended)
      .map(nameOf);
    if (names.length === 0) return [];
    return [
      { kind: "subheading", text: wording.text(key, { count: names.length }) },
      { kind: "paragraph", text: wording.list(names) },
    ];
  };
  return [
    { kind: "heading", text: wording.text("report.attendance") },
    { kind: "paragraph", text: attendanceSentence(wording, counts) },
    ...group("report.attended", true, true),
    ...group("report.notCheckedIn", true, false),
    ...group("report.observers", false, true),
  ];
}
