import { useState } from "react";
import { enumLabel } from "../../../parts/forms/action.js";
import { day as formatDay, zoneName } from "../../../messages/formats.js";
import { language, t } from "../../../messages/messages.js";
import { Agenda } from "./agenda.js";
import { addRoundTable, removeAt, replaceAt } from "./changes.js";
import type { ConferenceDraft, DraftRoundTable } from "./conference-draft.js";
import { addDays, dateIn, daysBetween } from "../../../parts/dates.js";
import { regionName } from "./regions.js";
import { TextField, useForm, usePlacing } from "./form-context.js";
import { addRegionalTable } from "./place-countries.js";
import { RemoveButton } from "./remove-button.js";
import { Seats } from "./seats.js";

/** Step 3: the round tables with their agendas. */
export function RoundTablesStep() {
  const { draft, change } = useForm();
  const { roundTables } = draft;
  // A single round table is open from the start, and so is one that the user adds.
  const [openRefs, setOpenRefs] = useState(roundTables.length === 1 ? [roundTables[0]!.ref] : []);
  const add = (changed: ConferenceDraft): void => {
    const index = changed.roundTables.findIndex((one) => !roundTables.includes(one));
    change(changed);
    setOpenRefs([...openRefs, changed.roundTables[index]!.ref]);
    // Preact renders first.
    queueMicrotask(() => {
      const title = document.querySelector<HTMLInputElement>(`[data-path="/roundTables/${index}/title"]`);
      title?.focus();
      title?.select();
    });
  };
  return (
    <>
      <p className="quiet">
        {t("form.roundTablesWords")} {t("form.inZone", { zone: zoneName(draft.conference.timeZone) })}
      </p>
      {roundTables.map((roundTable, index) => (
        <details key={roundTable.ref} className="form-more" open={openRefs.includes(roundTable.ref)}>
          <summary>
            <bdi>{titleOf(roundTable)}</bdi> <span className="quiet">{itemsOf(roundTable)}</span>
          </summary>
          <RoundTableFields roundTable={roundTable} index={index} />
          <Seats roundTable={roundTable} index={index} />
          <Agenda roundTable={roundTable} index={index} />
          <RemoveButton
            label={t("form.removeTable")}
            name={titleOf(roundTable)}
            losses={roundTable.agenda.length === 0 ? [] : [t("form.tableLoss", { items: itemsOf(roundTable) })]}
            onRemove={() => change({ ...draft, roundTables: removeAt(roundTables, index) })}
          />
        </details>
      ))}
      <AddRoundTable onAdd={add} />
    </>
  );
}

/** Returns the title in the current language, or in its original language if there is no translation. */
const titleOf = ({ title, titles }: DraftRoundTable): string => titles?.[language()] || title;

/** Says how many agenda items a round table has. */
const itemsOf = ({ agenda }: DraftRoundTable): string => t("form.items", { count: agenda.length });

interface RoundTableProps {
  readonly roundTable: DraftRoundTable;
  readonly index: number;
}

function RoundTableFields({ roundTable, index }: RoundTableProps) {
  const { draft } = useForm();
  const path = `/roundTables/${index}`;
  const set = (changes: Partial<DraftRoundTable>): ConferenceDraft => ({
    ...draft,
    roundTables: replaceAt(draft.roundTables, index, { ...roundTable, ...changes }),
  });
  return (
    <>
      <div className="form-halves">
        <TextField
          path={`${path}/title`}
          label={t("form.title")}
          value={roundTable.title}
          onChange={(title) => set({ title, titles: {} })}
        />
        <Chair roundTable={roundTable} path={path} set={set} />
      </div>
      <div className="form-quarters">
        <Day value={roundTable.day} path={path} onChange={(day) => set({ day })} />
        <TextField
          path={`${path}/startsAt`}
          type="time"
          label={t("form.time")}
          value={roundTable.time}
          onChange={(time) => set({ time })}
        />
        <TextField
          path={`${path}/room`}
          label={t("form.room")}
          value={roundTable.room ?? ""}
          onChange={(room) => set({ room })}
        />
        <TextField
          path={`${path}/code`}
          label={t("form.code")}
          value={roundTable.code}
          onChange={(code) => set({ code: code.toUpperCase() })}
        />
      </div>
    </>
  );
}

interface ChairProps {
  readonly roundTable: DraftRoundTable;
  readonly path: string;
  readonly set: (changes: Partial<DraftRoundTable>) => ConferenceDraft;
}

function Chair({ roundTable: { facilitator, isChairedBySecretariat = false }, path, set }: ChairProps) {
  const { change } = useForm();
  return (
    <div className="form-chair">
      {!isChairedBySecretariat && (
        <TextField
          path={`${path}/facilitator`}
          label={t("role.FACILITATOR")}
          value={facilitator}
          onChange={(name) => set({ facilitator: name })}
        />
      )}
      <label className="tick">
        <input
          type="checkbox"
          checked={isChairedBySecretariat}
          onChange={({ target }) => change(set({ isChairedBySecretariat: target.checked }))}
        />
        {t("form.secretariatChairs")}
      </label>
    </div>
  );
}

interface DayProps {
  readonly path: string;
  readonly value: number;
  readonly onChange: (day: number) => ConferenceDraft;
}

/** The day on which a round table begins, as one of the days of the conference. */
function Day({ path, value, onChange }: DayProps) {
  const { draft, change } = useForm();
  const [startsOn, endsOn] = [dateIn(draft.conference.startsOn), dateIn(draft.conference.endsOn)];
  const last = Math.min(30, Math.max(0, daysBetween(startsOn, endsOn) || 0));
  const days = new Set([...Array(last + 1).keys(), value]);
  return (
    <label className="form-field">
      <span>{t("form.day")}</span>
      <select value={value} onChange={({ target }) => change(onChange(Number(target.value)), `${path}/startsAt`)}>
        {[...days].map((one) => (
          <option key={one} value={one}>
            {startsOn === "" ? one + 1 : formatDay(addDays(startsOn, one))}
          </option>
        ))}
      </select>
    </label>
  );
}

const OTHERS = ["PANEL", "DRAFTING_GROUP"] as const;

/** Buttons for the round tables that can be added: the plenary and each region have at most one. */
function AddRoundTable({ onAdd }: { readonly onAdd: (changed: ConferenceDraft) => void }) {
  const { draft } = useForm();
  const placing = usePlacing();
  const { facilitator } = placing;
  const missing = draft.regions.filter(({ code }) => !draft.roundTables.some(({ region }) => region === code));
  const hasPlenary = draft.roundTables.some(({ kind }) => kind === "PLENARY");
  const kinds = hasPlenary ? OTHERS : (["PLENARY", ...OTHERS] as const);
  return (
    <fieldset data-path="/roundTables" tabIndex={-1}>
      <legend>{t("form.addTable")}</legend>
      <div className="row-of-buttons">
        {missing.map((region) => (
          <button
            key={region.code}
            type="button"
            className="button is-small"
            onClick={() => onAdd(addRegionalTable(draft, region, placing))}
          >
            {regionName(region)}
          </button>
        ))}
        {kinds.map((kind) => (
          <button
            key={kind}
            type="button"
            className="button is-small"
            onClick={() => onAdd(addRoundTable(draft, kind, { title: enumLabel("tableKind", kind), facilitator }))}
          >
            {enumLabel("tableKind", kind)}
          </button>
        ))}
      </div>
    </fieldset>
  );
}
