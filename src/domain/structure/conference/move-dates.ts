import { type EntityManager, IsNull, Not } from "typeorm";
import { addDays, dayOf, daysBetween, sameTimeLater } from "../../conference/clock-times.rules.js";
import { Conference } from "../../conference/conference.entity.js";
import { moveExpiry } from "../../identity/write-access-codes.js";
import { moveSittings } from "../../programme/programme.service.js";
import { Sitting } from "../../programme/sitting.entity.js";
import { refuseInput } from "../../refusals.js";
import type { StructureChange } from "../structure-change.js";

type Dates = Pick<Conference, "startsOn" | "endsOn" | "timeZone">;

/** Lets sittings and access codes follow new dates or a new time zone. Returns whether a sitting has moved. */
export async function moveDates(change: StructureChange, after: Dates, requestedDays: number | null): Promise<boolean> {
  const { tx, conference: before, consequences } = change;
  const { id } = before;
  const hasNewDays = after.startsOn !== before.startsOn || after.endsOn !== before.endsOn;
  if (!hasNewDays && after.timeZone === before.timeZone && !requestedDays) return false;
  const sittings = await tx.findBy(Sitting, { conferenceId: id, startsAt: Not(IsNull()) });
  const held = await heldSittings(tx, id);
  const planned = sittings.flatMap(({ id: sittingId, startsAt, isCancelled }) =>
    isCancelled || held.has(sittingId) ? [] : dayOf(startsAt!, before.timeZone),
  );
  const days = requestedDays ?? daysToMove(before, after, planned);
  const times = sittings.flatMap(({ startsAt, endsAt }) => [startsAt!, endsAt ?? startsAt!]);
  if (times.some((time) => !isStorable(time.getTime() + days * DAY)))
    refuseInput(
      "VALUE_OUT_OF_RANGE",
      requestedDays === null ? "startsOn" : "moveSittingsByDays",
      "The sittings cannot move that far.",
    );
  const move = (time: Date, sitting: Sitting): Date =>
    sameTimeLater(time, held.has(sitting.id) ? 0 : days, before.timeZone, after.timeZone);
  consequences.movedSittingCount = await moveSittings(tx, id, move);
  consequences.movedDayCount = consequences.movedSittingCount > 0 ? days : 0;
  consequences.outlyingSittingCount = planned.filter((day) => !isDuring(after, addDays(day, days))).length;
  await change.hooks.onProgrammeChange(tx, id);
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

/** The sittings that have taken place, and so keep their day: somebody checked in or voted then, or a chair has closed them. */
async function heldSittings(tx: EntityManager, conferenceId: string): Promise<Set<string>> {
  const around = "BETWEEN n.starts_at - interval '2 hours' AND coalesce(n.ends_at, n.starts_at + interval '8 hours')";
  const rows: { id: string }[] = await tx.query(
    `SELECT n.id FROM sitting n JOIN round_table t ON t.id = n.round_table_id
     WHERE n.conference_id = $1 AND (t.closed_at IS NOT NULL OR t.state <> 'SCHEDULED' AND n.starts_at < now() AND (
       EXISTS (SELECT FROM ballot WHERE round_table_id = t.id AND opened_at ${around})
       OR EXISTS (SELECT FROM seat s JOIN presence_record p ON p.seat_id = s.id WHERE s.round_table_id = t.id AND p.at ${around})))`,
    [conferenceId],
  );
  return new Set(rows.map(({ id }) => id));
}

/** Returns how many codes have changed: those that last until the evening of the last day or, after it, for another day. */
async function moveAccessCodes(tx: EntityManager, before: Conference, { endsOn }: Dates): Promise<number> {
  const [{ now }]: [{ now: Date }] = await tx.query("SELECT now()");
  const evening = sameTimeLater(new Date(`${before.endsOn}T18:00:00Z`), 0, "UTC", before.timeZone);
  const until = dayOf(now, before.timeZone) > before.endsOn ? new Date(now.getTime() + DAY) : evening;
  return moveExpiry(tx, before, endsOn, until);
}
