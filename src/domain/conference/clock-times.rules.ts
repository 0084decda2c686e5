// Some builds of Node 26, such as that of conda-forge, have no global `Temporal`.
import { Temporal } from "temporal-polyfill";

/** Returns the date some days later, such as 2019-04-11. */
export function addDays(date: string, days: number): string {
  return Temporal.PlainDate.from(date).add({ days }).toString();
}

export function daysBetween(from: string, to: string): number {
  return Temporal.PlainDate.from(from).until(to).days;
}

/** Returns the date in a time zone, such as 2019-04-11. */
export function dayOf(time: Date, timeZone: string): string {
  return inZone(time, timeZone).toPlainDate().toString();
}

/**
 * Returns the same time of day some days later, also if the clocks change in between or it is in another time zone. A time that
 * the clocks show twice keeps its offset, and one that they skip moves forward.
 */
export function sameTimeLater(time: Date, days: number, timeZone: string, newZone = timeZone): Date {
  const before = inZone(time, timeZone);
  const later = `${before.toPlainDateTime().add({ days }).toString()}${before.offset}[${ianaName(newZone)}]`;
  return new Date(Temporal.ZonedDateTime.from(later, { offset: "prefer" }).epochMilliseconds);
}

function inZone(time: Date, timeZone: string): Temporal.ZonedDateTime {
  return Temporal.Instant.fromEpochMilliseconds(time.getTime()).toZonedDateTimeISO(ianaName(timeZone));
}

/** Creating a format takes far longer than a calculation. */
const ianaNames = new Map<string, string>();

/** A stored conference can have a zone that only `Intl` knows, such as "JST". "SystemV/EST5" has no other name. */
function ianaName(timeZone: string): string {
  const resolve = (): string =>
    new Intl.DateTimeFormat("en", { timeZone })
      .resolvedOptions()
      .timeZone.replace(/^SystemV\/\D+(\d+).*/, "Etc/GMT+$1");
  return ianaNames.getOrInsertComputed(timeZone.toLowerCase(), resolve);
}
