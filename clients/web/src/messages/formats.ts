import { isRightToLeft, t, tag } from "./messages.js";

const formats = new Map<string, Intl.NumberFormat | Intl.DateTimeFormat | Intl.ListFormat>();

function cached<Format extends Intl.NumberFormat | Intl.DateTimeFormat | Intl.ListFormat>(
  key: string,
  make: () => Format,
): Format {
  const name = `${tag()} ${key}`;
  const format = formats.get(name) ?? make();
  formats.set(name, format);
  return format as Format;
}

export const number = (value: number): string => cached("number", () => new Intl.NumberFormat(tag())).format(value);

/**
 * The times of a conference, in its own time zone. Nothing else in the web app formats times, so no page can show those of
 * the device. If the device shows another time at that moment, the city is added: 14:03:20 (Lyon time).
 * Without a city, it is the time zone.
 */
export class ConferenceTimes {
  constructor(private readonly conference: { readonly timeZone: string; readonly city: string }) {}

  /** Formats a time of day, such as 14:03:20. */
  clock(at: string | number): string {
    return this.format(at, { hour: "2-digit", minute: "2-digit", second: "2-digit" });
  }

  /** Formats a date with a time, such as 9 Apr 2019, 14:03. */
  moment(at: string | number): string {
    return this.format(at, { dateStyle: "medium", timeStyle: "short" });
  }

  /** Formats a time of day without seconds, such as 14:00. */
  time(at: string | number): string {
    return this.format(at, { hour: "2-digit", minute: "2-digit" });
  }

  /** Formats when something begins: a time of day such as 14:00, with the day unless it is today. */
  start(at: string, now: number): string {
    const isToday = this.date(at) === this.date(now);
    return isToday
      ? this.time(at)
      : this.format(at, { weekday: "short", day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });
  }

  /** Returns the date at the conference, such as 2019-04-09. */
  date(at: string | number): string {
    const { timeZone } = this.conference;
    return new Intl.DateTimeFormat("sv", { dateStyle: "short", timeZone }).format(new Date(at));
  }

  /** Returns the time of day on the clocks of the conference for `<input type="time">`, such as 14:00. */
  timeOfDay(at: number): string {
    const { timeZone } = this.conference;
    return new Intl.DateTimeFormat("sv", { timeStyle: "short", timeZone }).format(new Date(at));
  }

  /** Returns the next moment at which the clocks of the conference show a time of day, such as 14:00. */
  next(timeOfDay: string, now: number): string {
    const [hour, minute] = timeOfDay.split(":").map(Number) as [number, number];
    const minuteNow = Math.floor(now / 60_000);
    const shown = minuteNow + minutesFromUtc(new Date(now), this.conference.timeZone);
    const wait = (hour * 60 + minute - (shown % 1_440) + 1_440) % 1_440 || 1_440;
    return new Date((minuteNow + wait) * 60_000).toISOString();
  }

  private format(at: string | number, parts: Intl.DateTimeFormatOptions): string {
    const { timeZone, city } = this.conference;
    const date = new Date(at);
    const options: Intl.DateTimeFormatOptions = { ...parts, hourCycle: "h23", timeZone };
    const time = cached(JSON.stringify(options), () => new Intl.DateTimeFormat(tag(), options)).format(date);
    const isLocal = minutesFromUtc(date, timeZone) === -date.getTimezoneOffset();
    return isLocal ? time : t("time.inCity", { time, city: city || zoneName(timeZone) });
  }
}

/** Formats the IANA name of a time zone, such as America/New York. */
export const zoneName = (timeZone: string): string => timeZone.replaceAll("_", " ");

/** Returns the IANA name of the device's time zone. */
export const deviceTimeZone = (): string => new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** Returns how far the clocks of a time zone are ahead of UTC at a moment, which changes with daylight saving time. */
export function minutesFromUtc(date: Date, timeZone: string): number {
  // Swedish dates have the form 2019-04-09 14:03.
  const options = { dateStyle: "short", timeStyle: "short", timeZone } as const;
  const shown = cached(`offset ${timeZone}`, () => new Intl.DateTimeFormat("sv", options)).format(date);
  return Date.parse(`${shown.replace(" ", "T")}Z`) / 60_000 - Math.floor(date.getTime() / 60_000);
}

/** Formats a date without a time, such as 2019-04-09. */
export function day(date: string): string {
  return cached("day", () => new Intl.DateTimeFormat(tag(), { dateStyle: "medium", timeZone: "UTC" })).format(
    new Date(`${date}T00:00:00Z`),
  );
}

/** Formats the days of a conference, such as 9–11 April 2019. A single day is named once. */
export function days(first: string, last: string): string {
  const format = cached("days", () => new Intl.DateTimeFormat(tag(), { dateStyle: "long", timeZone: "UTC" }));
  return format.formatRange(new Date(first), new Date(last));
}

/** Formats a date such as 15 March, with its year unless that is the one of `today`. */
export function dayAndMonth(date: string, today: string): string {
  if (date.slice(0, 4) !== today.slice(0, 4)) return days(date, date);
  const options = { day: "numeric", month: "long", timeZone: "UTC" } as const;
  return cached("dayAndMonth", () => new Intl.DateTimeFormat(tag(), options)).format(new Date(date));
}

/** Formats a date with its weekday, such as Tuesday 9 April. */
export function weekday(date: string): string {
  const options = { weekday: "long", day: "numeric", month: "long", timeZone: "UTC" } as const;
  return cached("weekday", () => new Intl.DateTimeFormat(tag(), options)).format(new Date(`${date}T00:00:00Z`));
}

/** Formats a date with its weekday in few letters, such as Tue 9 Apr. */
export function shortWeekday(date: string): string {
  const options = { weekday: "short", day: "numeric", month: "short", timeZone: "UTC" } as const;
  return cached("short weekday", () => new Intl.DateTimeFormat(tag(), options)).format(new Date(`${date}T00:00:00Z`));
}

/** Formats a number of seconds as minutes and seconds, such as 01:24. Negative numbers become 00:00. */
export function minutes(seconds: number): string {
  const whole = Math.max(0, Math.ceil(seconds));
  return `${String(Math.floor(whole / 60)).padStart(2, "0")}:${String(whole % 60).padStart(2, "0")}`;
}

/** Joins texts in the current language, such as "Chad, Fiji and Oman". */
export const list = (items: readonly string[]): string =>
  cached("list", () => new Intl.ListFormat(tag(), { type: "conjunction" })).format(items);

/** The comma of the current language, with its space. */
export const comma = (): string => (isRightToLeft() ? "، " : ", ");
