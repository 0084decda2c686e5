import { type EntityManager, IsNull, Not } from "typeorm";
import { addDays, dayOf, daysBetween, sameTimeLater } from "../conference/clock-times.rules.js";
import { Conference } from "../conference/conference.entity.js";
import { VALID_CODE } from "../identity/open-sessions.js";
import { moveSittings } from "../programme/programme.service.js";
import { Sitting } from "../programme/sitting.entity.js";
import { refuseInput } from "../refusals.js";
import type { StructureChange } from "./structure-change.js";

type Dates = Pick<Conference, "startsOn" | "endsOn" | "timeZone">;

/** Lets sittings and access codes follow new dates or a new time zone. Returns whether a sitting has moved. */
export async function moveDates(change: StructureChange, after: Dates, requestedDays: number | null): Promise<boolean> {
  const { tx, conference: before, consequences } = change;
  const { id } = before;
  const hasNewDays = after.startsOn !== before.startsOn || after.endsOn !== before.endsOn;
  if (!hasNewDays && after.timeZone === before.timeZone && !requestedDays) return false;
  const sittings = await tx.findBy(Sitting, { conferenceId: id, startsAt: Not(IsNull()) });
  const planned = sittings.flatMap(({ startsAt, isCancelled }) =>
    isCancelled ? [] : dayOf(startsAt!, before.timeZone),
  );
  const days = requestedDays ?? daysToMove(before, after, planned);
  const times = sittings.flatMap(({ startsAt, endsAt }) => [startsAt!, endsAt ?? startsAt!]);
  if (times.some((time) => !isStorable(time.getTime() + days * DAY)))
    refuseInput(
      "VALUE_OUT_OF_RANGE",
      requestedDays === null ? "startsOn" : "moveSittingsByDays",
      "The sittings cannot move that far.",
    );
  const move = (time: Date): Date => sameTimeLater(time, days, before.timeZone, after.timeZone);
  consequences.movedSittingCount = await moveSittings(tx, id, move);
  consequences.movedDayCount = consequences.movedSittingCount > 0 ? days : 0;
  consequences.outlyingSittingCount = planned.filter((day) => !isDuring(after, addDays(day, days))).length;
  await change.onProgrammeChange(tx, id);
  if (after.endsOn !== before.endsOn) consequences.changedAccessCodeCount = await moveAccessCodes(tx, before, after);
  if (hasNewDays) await tx.update(Conference, { id }, { datesChangedAt: () => "now()" });
  return consequences.movedSittingCount > 0;
}

const DAY = 86_400_000;

const isStorable = (time: number): boolean => time > DAY && time < Date.UTC(9999, 0);
const isDuring = ({ startsOn, endsOn }: Dates, day: string): boolean => day >= startsOn && day <= endsOn;

/** Sittings follow the first day, unless the conference only becomes longer or shorter and they still fit. */
function daysToMove(before: Dates, after: Dates, planned: readonly string[]): number {
  const days = daysBetween(before.startsOn, after.startsOn);
  if (days === daysBetween(before.endsOn, after.endsOn)) return days;
  return planned.every((day) => isDuring(after, day) || !isDuring(before, day)) ? 0 : days;
}

/**
 * A valid code that lasts until the last day, and for another day from now, follows that day. Days in the past count as
 * today, and two weeks always remain, so that a mistyped date locks nobody out. A code that outlasts the conference by
 * more than an invitation does is only prolonged, if it must. Expired codes stay so: replacing a lost badge does not
 * revoke them.
 */
const MOVE_CODES = `
  WITH days AS (SELECT greatest($2::date, now()::date) AS before, greatest($3::date, now()::date) AS after),
  moved AS (
    SELECT c.id, CASE
      WHEN c.expires_at < before + 32
        THEN greatest(c.expires_at + (after - before) * interval '24 hours', least(c.expires_at, now() + interval '14 days'))
      ELSE greatest(c.expires_at, after + 31) END AS expires_at
    FROM days, participation p JOIN account a ON a.id = p.account_id JOIN access_code c ON c.account_id = a.id
    WHERE p.conference_id = $1 AND ${VALID_CODE} AND c.expires_at >= greatest(before, now() + interval '1 day')
  )
  UPDATE access_code c SET expires_at = m.expires_at FROM moved m WHERE c.id = m.id AND c.expires_at <> m.expires_at`;

/** Returns how many codes have changed. Those of hall screens last for less than a day, and so never do. */
async function moveAccessCodes(tx: EntityManager, before: Conference, { endsOn }: Dates): Promise<number> {
  const [, count]: [unknown, number] = await tx.query(MOVE_CODES, [before.id, before.endsOn, endsOn]);
  return count;
}
