import type { Wording } from "../wording.js";
import type { AttendanceRecord } from "./attendance-record.types.js";

export type AttendanceCounts = Omit<AttendanceRecord, "roundTableId" | "seats">;

/** Says how many members attended. It adds those who only named priorities, or a figure of these could exceed it. */
export function attendanceSentence(wording: Wording, counts: AttendanceCounts): string {
  const { withoutCheckInCount: count } = counts;
  const checkedIn = checkedInSentence(wording, counts);
  return count === 0 ? checkedIn : `${checkedIn} ${wording.text("attendance.withoutCheckIn", { count })}`;
}

/** If some attended without a counted seat, it gives both numbers. */
function checkedInSentence(wording: Wording, counts: AttendanceCounts): string {
  const { totalAttendedCount: total, attendedCount: attended, memberCount: members } = counts;
  if (total === 0) return wording.text("attendance.none");
  if (total === attended) return wording.text("attendance.count", { attended, members });
  const key = counts.isCountedAtBallot ? "attendance.totalAtBallot" : "attendance.total";
  return wording.text(key, { total, attended, members });
}
