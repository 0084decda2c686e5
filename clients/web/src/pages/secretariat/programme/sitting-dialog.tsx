import { useId, useState } from "react";
import { Link } from "wouter";
import type { Locale, SittingKind } from "../../../api/generated/types.js";
import { weekday } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { addDays, daysBetween, localTime, withOffset } from "../../../parts/dates.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { LimitedInput } from "../../../parts/forms/limited-field.js";
import { Problem } from "../../../parts/problem.js";
import type { Sitting } from "../../../features/programme/entries.js";
import type { Change, Plan, SittingValues } from "./programme-changes.js";
import { TitleFields } from "../../../features/planning/title-fields.js";
import { writeTitles } from "../../../features/planning/titles.js";

const KINDS: readonly SittingKind[] = ["MEETING", "CEREMONY", "BREAK", "RECEPTION"];

interface SittingDialogProps {
  readonly plan: Plan;
  /** All sittings as they will be after the changes. */
  readonly sittings: readonly Sitting[];
  readonly change: Change;
  /** The day that is proposed if the sitting has no time. */
  readonly day: string;
  /** Returns the change of another sitting, whose meeting room this one can take. */
  readonly changeOf: (id: string) => Change;
  readonly onChange: (changes: readonly Change[]) => void;
  readonly onClose: () => void;
}

/** The fields of a sitting. The change is only remembered; the page saves all changes together. */
export function SittingDialog({ plan, sittings, change, day, changeOf, onChange, onClose }: SittingDialogProps) {
  const [values, setValues] = useState(change.values);
  const [time, setTime] = useState(() => readTime(change.values, plan, day));
  const [swapWith, setSwapWith] = useState("");
  const [problem, setProblem] = useState<string | null>(null);
  const form = useId();
  const set = (changed: Partial<SittingValues>): void => setValues({ ...values, ...changed });
  const apply = (): void => {
    if (values.roundTableId === null && writeTitles(values.titles).title === null)
      return setProblem(t("plan.needsTitle"));
    if (time.from === "" && time.until !== "") return setProblem(t("plan.needsStart"));
    const other = swapWith === "" ? null : changeOf(swapWith);
    const next = { ...change, values: { ...values, ...writeTime(time, plan.timeZone) } };
    onChange(
      other
        ? [
            { ...next, values: { ...next.values, room: other.values.room } },
            { ...other, values: { ...other.values, room: values.room } },
          ]
        : [next],
    );
    onClose();
  };
  const titles = (
    <TitleFields titles={values.titles} languages={plan.workingLanguages} onChange={(next) => set({ titles: next })} />
  );
  const title = sittings.find(({ id }) => id === change.id)?.title;
  return (
    <Dialog
      wide
      title={title === undefined ? t("plan.addTitle") : t("plan.changeTitle", { title })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form={form} className="button is-main">
            {t("plan.apply")}
          </button>
        </>
      }
    >
      <form
        id={form}
        className="plan-form"
        onSubmit={(event) => {
          event.preventDefault();
          apply();
        }}
      >
        <Who plan={plan} values={values} isNew={change.seen === null} set={set} />
        {values.roundTableId === null ? (
          titles
        ) : (
          <details open={writeTitles(change.values.titles).title !== null}>
            <summary>{t("plan.ownTitle")}</summary>
            {titles}
          </details>
        )}
        <TimeFields plan={plan} time={time} onChange={setTime} />
        {time.until !== "" && time.until <= time.from && (
          <p className="notice is-warning" role="status">
            {t("plan.nextDay")}
          </p>
        )}
        <Room sittings={sittings} id={change.id} values={values} set={set} swapWith={swapWith} onSwap={setSwapWith} />
        <Interpretation plan={plan} values={values} set={set} />
        {values.roundTableId === null && <BilateralTables values={values} set={set} />}
        <label className="tick">
          <input
            type="checkbox"
            checked={values.isCancelled}
            onChange={({ target }) => set({ isCancelled: target.checked })}
          />
          <span>{t("plan.cancelled")}</span>
        </label>
        {values.roundTableId !== null && (
          <p>
            <Link href={`/table/${values.roundTableId}/agenda`}>{t("plan.agenda")}</Link>
          </p>
        )}
        <Problem message={problem} />
      </form>
    </Dialog>
  );
}

interface PartProps {
  readonly plan: Plan;
  readonly values: SittingValues;
  readonly set: (changed: Partial<SittingValues>) => void;
}

/** Which round table meets, or what everybody does. A sitting stays with its round table. */
function Who({ plan, values: { roundTableId, kind }, isNew, set }: PartProps & { readonly isNew: boolean }) {
  return (
    <div className="plan-row">
      {isNew && (
        <label>
          <span>{t("plan.who")}</span>
          <select
            value={roundTableId ?? ""}
            onChange={({ target }) =>
              set({
                roundTableId: target.value || null,
                ...(target.value ? { kind: "MEETING", bilateralTables: 0 } : {}),
              })
            }
          >
            <option value="">{t("plan.everybody")}</option>
            {plan.roundTables.map(({ id, title }) => (
              <option key={id} value={id}>
                {title}
              </option>
            ))}
          </select>
        </label>
      )}
      {roundTableId === null && (
        <label>
          <span>{t("plan.kind")}</span>
          <select value={kind} onChange={({ target }) => set({ kind: target.value as SittingKind })}>
            {KINDS.map((one) => (
              <option key={one} value={one}>
                {enumLabel("sittingKind", one)}
              </option>
            ))}
          </select>
        </label>
      )}
    </div>
  );
}

/** The time of a sitting on the clocks of the conference. */
interface Time {
  readonly date: string;
  /** Empty if the time is not known yet. */
  readonly from: string;
  readonly until: string;
}

function readTime({ startsAt, endsAt }: SittingValues, { timeZone }: Plan, day: string): Time {
  const start = startsAt === null ? null : localTime(startsAt, timeZone);
  const until = endsAt === null ? "" : localTime(endsAt, timeZone).time;
  return { date: start?.date ?? day, from: start?.time ?? "", until };
}

/** A sitting that ends at an earlier time of day than it begins ends on the next day. */
function writeTime({ date, from, until }: Time, timeZone: string): Pick<SittingValues, "startsAt" | "endsAt"> {
  const toMoment = (day: string, time: string): string => new Date(withOffset(day, time, timeZone)).toISOString();
  if (from === "") return { startsAt: null, endsAt: null };
  const lastDay = until <= from ? addDays(date, 1) : date;
  return { startsAt: toMoment(date, from), endsAt: until === "" ? null : toMoment(lastDay, until) };
}

interface TimeFieldsProps {
  readonly plan: Plan;
  readonly time: Time;
  readonly onChange: (time: Time) => void;
}

function TimeFields({ plan: { startsOn, endsOn }, time, onChange }: TimeFieldsProps) {
  const count = Math.min(30, Math.max(0, daysBetween(startsOn, endsOn)));
  const days = new Set([...Array.from({ length: count + 1 }, (_, day) => addDays(startsOn, day)), time.date]);
  return (
    <div className="plan-row is-time">
      <label>
        <span>{t("plan.day")}</span>
        <select value={time.date} onChange={({ target }) => onChange({ ...time, date: target.value })}>
          {[...days].map((day) => (
            <option key={day} value={day}>
              {weekday(day)}
            </option>
          ))}
        </select>
      </label>
      {(["from", "until"] as const).map((end) => (
        <label key={end}>
          <span>{t(`plan.${end}`)}</span>
          <input type="time" value={time[end]} onChange={({ target }) => onChange({ ...time, [end]: target.value })} />
        </label>
      ))}
    </div>
  );
}

interface RoomProps extends Omit<PartProps, "plan"> {
  readonly sittings: readonly Sitting[];
  readonly id: string;
  readonly swapWith: string;
  readonly onSwap: (id: string) => void;
}

/** The meeting room: a name, or a swap with another sitting. */
function Room({ sittings, id, values, set, swapWith, onSwap }: RoomProps) {
  const list = useId();
  const rooms = new Set(sittings.flatMap(({ room }) => room ?? []));
  const others = sittings.filter((one) => one.id !== id && one.room !== null && one.room !== values.room);
  return (
    <div className="plan-row">
      <label>
        <span>{t("plan.room")}</span>
        <LimitedInput
          dir="auto"
          list={list}
          limit={100}
          value={values.room}
          onChange={({ target }) => set({ room: target.value })}
        />
      </label>
      <datalist id={list}>
        {[...rooms].map((room) => (
          <option key={room} value={room} />
        ))}
      </datalist>
      {values.room !== "" && others.length > 0 && (
        <label>
          <span>{t("plan.swap")}</span>
          <select value={swapWith} onChange={({ target }) => onSwap(target.value)}>
            <option value="">{t("plan.noSwap")}</option>
            {others.map(({ id: other, title, room }) => (
              <option key={other} value={other}>
                {`${title} · ${room}`}
              </option>
            ))}
          </select>
        </label>
      )}
    </div>
  );
}

/** The number of tables for bilateral meetings. */
function BilateralTables({ values, set }: Omit<PartProps, "plan">) {
  return (
    <label>
      <span>{t("plan.bilateralTables")}</span>
      <input
        type="number"
        min={0}
        max={200}
        value={values.bilateralTables}
        onChange={({ target }) => set({ bilateralTables: Math.max(0, Math.round(target.valueAsNumber || 0)) })}
      />
    </label>
  );
}

function Interpretation({ plan, values: { interpretation }, set }: PartProps) {
  const toggle = (locale: Locale): void =>
    set({
      interpretation: interpretation.includes(locale)
        ? interpretation.filter((one) => one !== locale)
        : [...interpretation, locale],
    });
  return (
    <fieldset>
      <legend>{t("plan.interpretation")}</legend>
      <div className="plan-ticks">
        {plan.workingLanguages.map((one) => (
          <label key={one} className="tick">
            <input type="checkbox" checked={interpretation.includes(one)} onChange={() => toggle(one)} />
            <span>{enumLabel("language", one)}</span>
          </label>
        ))}
      </div>
    </fieldset>
  );
}
