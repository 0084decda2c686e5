import { parse } from "graphql";
import type { Locale } from "../../../platform/graphql/locale.js";
import { type AttendanceCounts, attendanceSentence } from "../attendance/attendance-sentence.js";
import { type Block, type Document, optionalBlock } from "../document.js";
import { Wording } from "../wording.js";
import {
  DELEGATION,
  delegationCells,
  nameOf,
  pagesOf,
  type Query,
  ROUND_TABLE,
  roundTableReferenceOf,
  type RoundTableData,
  sortByName,
  type WithDelegation,
} from "./query.js";

/** Lists delegations and not people, because the API does not show who of a delegation is present. */
export async function readAttendance(query: Query, locale: Locale): Promise<Document> {
  const roundTable = await query<RoundTable>(ATTENDANCE);
  const wording = new Wording(locale, roundTable.conference.timeZone);
  const seats = sortByName(roundTable.attendanceRecord.seats, wording);
  const listed = listedSeats(seats);
  const members = listed.filter(({ delegation }) => delegation.kind === "MEMBER");
  const observers = listed.filter(({ delegation }) => delegation.kind !== "MEMBER");
  // A past conference that was imported has no check-ins, which does not mean that nobody attended.
  const isRecorded = seats.some((seat) => seat.firstCheckedInAt);
  const reference = roundTableReferenceOf(roundTable);
  return {
    reference,
    pages: pagesOf(wording, { title: wording.text("attendance.title"), symbol: `${reference}/INF` }, roundTable, [
      ...optionalBlock("small", roundTable.state !== "CLOSED" && wording.text("record.provisional")),
      { kind: "paragraph", text: attendanceSentence(wording, roundTable.attendanceRecord) },
      ...roundTable.attendanceRecord.calls.map((call): Block => ({
        kind: "paragraph",
        text: wording.text("attendance.call", { ...call, at: wording.time(call.at) }),
      })),
      ...listOf(wording.text("attendance.MEMBER"), members, wording, isRecorded),
      ...listOf(wording.text("attendance.OBSERVER"), observers, wording, isRecorded),
      ...changesOf(seats, wording),
    ]),
    data: {
      columns: COLUMNS,
      rows: seats.map((seat) => ({
        round_table: roundTable.code,
        ...delegationCells(seat),
        kind: seat.delegation.kind,
        attended: isRecorded ? seat.firstCheckedInAt !== null : null,
        first_checked_in_at: seat.firstCheckedInAt,
        is_present: seat.isPresent,
        is_counted: seat.isCounted,
        seat_began_at: seat.beganAt,
        seat_ended_at: seat.endedAt,
      })),
    },
  };
}

const COLUMNS = [
  "round_table",
  "country_code",
  "delegation",
  "kind",
  "attended",
  "first_checked_in_at",
  "is_present",
  "is_counted",
  "seat_began_at",
  "seat_ended_at",
];

/** Returns one seat for each delegation that is counted or has attended. */
export function listedSeats(seats: readonly Seat[]): Seat[] {
  return [...Map.groupBy(seats, (seat) => seat.delegation.id).values()].flatMap(
    (own) => own.find(({ isCounted }) => isCounted) ?? own.find(({ firstCheckedInAt }) => firstCheckedInAt) ?? [],
  );
}

function listOf(heading: string, seats: readonly Seat[], wording: Wording, isRecorded: boolean): Block[] {
  if (seats.length === 0) return [];
  const header = [
    wording.text("delegation"),
    wording.text("attendance.attended"),
    wording.text("attendance.firstCheckIn"),
  ];
  const rows = seats.map(({ firstCheckedInAt: at, ...seat }) => [
    nameOf(seat),
    isRecorded ? wording.text(at ? "yes" : "no") : "",
    at ? wording.time(at) : "",
  ]);
  return [
    { kind: "heading", text: heading },
    { kind: "table", widths: [46, 16, 38], header, rows },
  ];
}

/** Lists the seats that began or ended after the moment of the count. */
function changesOf(seats: readonly Seat[], wording: Wording): Block[] {
  const rows = seats
    .filter(({ beganAt, endedAt }) => beganAt ?? endedAt)
    .map((seat) => [
      nameOf(seat),
      ...[seat.beganAt, seat.endedAt, seat.firstCheckedInAt].map((at) => (at ? wording.time(at) : "")),
    ]);
  if (rows.length === 0) return [];
  const keys = ["delegation", "attendance.from", "attendance.until", "attendance.firstCheckIn"] as const;
  return [
    { kind: "heading", text: wording.text("attendance.changes") },
    { kind: "table", widths: [28, 24, 24, 24], header: keys.map((key) => wording.text(key)), rows },
  ];
}

export const ATTENDANCE_COUNTS = "memberCount attendedCount totalAttendedCount withoutCheckInCount isCountedAtBallot";

export const SEATS = `seats { isCounted beganAt endedAt isPresent firstCheckedInAt ${DELEGATION} delegation { id } }`;

const ATTENDANCE = parse(`query ($id: ID!, $locale: Locale!) {
  roundTable(id: $id) {
    ${ROUND_TABLE}
    attendanceRecord {
      ${ATTENDANCE_COUNTS} ${SEATS}
      calls { at present: presentCount members: memberCount }
    }
  }
}`);

export interface Seat extends WithDelegation {
  delegation: WithDelegation["delegation"] & { id: string };
  isCounted: boolean;
  beganAt: string | null;
  endedAt: string | null;
  isPresent: boolean;
  firstCheckedInAt: string | null;
}

interface RoundTable extends RoundTableData {
  attendanceRecord: AttendanceCounts & { seats: Seat[]; calls: { at: string; present: number; members: number }[] };
}
