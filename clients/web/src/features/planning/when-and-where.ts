import { type ConferenceTimes, weekday } from "../../messages/formats.js";
import { t } from "../../messages/messages.js";

interface Values {
  readonly startsAt: string | null;
  readonly endsAt: string | null;
  readonly room: string | null;
  readonly isCancelled: boolean;
}

/** Returns the day, the times and the meeting room of a sitting in one line. */
export function whenAndWhere({ startsAt, endsAt, room, isCancelled }: Values, times: ConferenceTimes): string {
  const [start, end] = [startsAt, endsAt].map((at) => at && times.timeOfDay(Date.parse(at)));
  const when = startsAt ? `${weekday(times.date(startsAt))}, ${start}${end ? `–${end}` : ""}` : t("programme.noTime");
  return [when, room, isCancelled && t("programme.cancelled")].filter(Boolean).join(" · ");
}
