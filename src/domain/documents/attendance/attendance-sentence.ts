import type { Wording } from "../wording.js";
import type { AttendanceRecord } from "./attendance-record.types.js";

export type AttendanceCounts = Omit<AttendanceRecord, "seats">;

/** Says how many members attended. If some did so without a counted seat, it gives both numbers. */
export function attendanceSentence(wording: Wording, counts: AttendanceCounts): string {
  const { totalAttendedCount: total, attendedCount: attended, memberCount: members } = counts;
  if (total === 0) return wording.text("attendance.none");
  if (total === attended) return wording.text("attendance.count", { attended, members });
  const key = counts.isCountedAtBallot ? "attendance.totalAtBallot" : "attendance.total";
  return wording.text(key, { total, attended, members });
}
