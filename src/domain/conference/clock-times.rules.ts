const DAY = 86_400_000;

/** Returns the date some days later, such as 2019-04-11. */
export function addDays(date: string, days: number): string {
  return new Date(Date.parse(`${date}T00:00:00Z`) + days * DAY).toISOString().slice(0, 10);
}

export function daysBetween(from: string, to: string): number {
  return (Date.parse(`${to}T00:00:00Z`) - Date.parse(`${from}T00:00:00Z`)) / DAY;
}

/** Returns the date in a time zone, such as 2019-04-11. */
export function dayOf(time: Date, timeZone: string): string {
  return new Date(time.getTime() + offsetAt(time.getTime(), timeZone)).toISOString().slice(0, 10);
}

/** Returns the same time of day some days later, also if the clocks change in between or it is in another time zone. */
export function sameTimeLater(time: Date, days: number, timeZone: string, newZone = timeZone): Date {
  const later = time.getTime() + days * DAY;
  const onTheClock = later + offsetAt(time.getTime(), timeZone);
  const guess = onTheClock - offsetAt(later, newZone);
  return new Date(onTheClock - offsetAt(guess, newZone));
}

/** Returns by how many milliseconds the clocks of a time zone are ahead of UTC. PostgreSQL does not know all zones of Node. */
function offsetAt(time: number, timeZone: string): number {
  const name = formatOf(timeZone).format(time);
  const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(name) ?? [];
  return (sign === "-" ? -1_000 : 1_000) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
}

/** Creating a format takes far longer than using it. */
const formats = new Map<string, Intl.DateTimeFormat>();

function formatOf(timeZone: string): Intl.DateTimeFormat {
  const key = timeZone.toLowerCase();
  if (!formats.has(key)) formats.set(key, new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" }));
  return formats.get(key)!;
}
