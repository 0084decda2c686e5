const DAY = 86_400_000;

/** Returns the date some days later, such as 2019-04-11. */
export function addDays(date: string, days: number): string {
  return new Date(Date.parse(`${date}T00:00:00Z`) + days * DAY).toISOString().slice(0, 10);
}

/** Returns the date in a time zone, such as 2019-04-11. */
export function dayOf(time: Date, timeZone: string): string {
  return new Date(time.getTime() + offsetAt(time.getTime(), timeZone)).toISOString().slice(0, 10);
}

/** Returns the same time of day some days later, also if the clocks of the time zone change in between. */
export function sameTimeLater(time: Date, days: number, timeZone: string): Date {
  const later = time.getTime() + days * DAY;
  const onTheClock = later + offsetAt(time.getTime(), timeZone);
  const guess = onTheClock - offsetAt(later, timeZone);
  return new Date(onTheClock - offsetAt(guess, timeZone));
}

/** Returns by how many milliseconds the clocks of a time zone are ahead of UTC. PostgreSQL does not know all zones of Node. */
function offsetAt(time: number, timeZone: string): number {
  const name = new Intl.DateTimeFormat("en", { timeZone, timeZoneName: "longOffset" }).format(time);
  const [, sign, hours = 0, minutes = 0, seconds = 0] = /GMT([+-])(\d\d):(\d\d)(?::(\d\d))?/.exec(name) ?? [];
  return (sign === "-" ? -1_000 : 1_000) * (Number(hours) * 3_600 + Number(minutes) * 60 + Number(seconds));
}

/** Replaces the number of an edition in its title: "15th Annual Conference" becomes "16th Annual Conference". */
export function nextTitle(title: string, number: number, next: number): string {
  const endings: Partial<Record<Intl.LDMLPluralRule, string>> = { one: "st", two: "nd", few: "rd" };
  const ending = endings[new Intl.PluralRules("en", { type: "ordinal" }).select(next)] ?? "th";
  return title.replace(new RegExp(`\\b${number}(st|nd|rd|th)?\\b`), (_found, ordinal) =>
    ordinal === undefined ? String(next) : `${next}${ending}`,
  );
}
