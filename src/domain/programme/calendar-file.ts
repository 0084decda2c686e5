import ical, { escape, ICalCalendarMethod, ICalEventStatus } from "ical-generator";

/** A sitting as calendars show it. Calendars leave the house, so they contain neither agendas nor names. */
export interface CalendarEntry {
  readonly id: string;
  readonly title: string;
  readonly room: string | null;
  readonly startsAt: Date;
  readonly endsAt: Date | null;
  readonly isCancelled: boolean;
  readonly changes: number;
}

/** Returns an iCalendar file (RFC 5545). A moved sitting keeps its UID, and a cancelled one stays with the status CANCELLED. */
export function calendarFile(name: string, entries: readonly CalendarEntry[]): string {
  const calendar = ical({
    name: escape(name, false), // the library escapes only the texts of events
    prodId: { company: "Rotunda", product: "Programme" },
    method: ICalCalendarMethod.PUBLISH,
    ttl: 15 * 60,
  });
  for (const { id, title, room, startsAt, endsAt, isCancelled, changes } of entries)
    calendar.createEvent({
      id: `${id}@rotunda`,
      summary: title,
      location: room,
      start: startsAt,
      end: endsAt,
      sequence: changes,
      status: isCancelled ? ICalEventStatus.CANCELLED : ICalEventStatus.CONFIRMED,
    });
  const text = calendar.toString().replace(/END:VCALENDAR\s*$/, "");
  return `${text}${entries.length === 0 ? UTC : ""}END:VCALENDAR\r\n`;
}

/** A calendar must have at least one component. Calendar programs show nothing for this one. */
const UTC = [
  "BEGIN:VTIMEZONE",
  "TZID:UTC",
  "BEGIN:STANDARD",
  "DTSTART:19700101T000000",
  "TZOFFSETFROM:+0000",
  "TZOFFSETTO:+0000",
  "END:STANDARD",
  "END:VTIMEZONE",
  "",
].join("\r\n");
