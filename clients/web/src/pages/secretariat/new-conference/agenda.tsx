import { type KeyboardEvent, useRef } from "react";
import { enumLabel } from "../../../parts/forms/action.js";
import { move, MoveButtons } from "../../../parts/forms/move-buttons.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { removeAt, renameItem, replaceAt } from "./changes.js";
import type { AgendaItem, ConferenceDraft, DraftRoundTable } from "./conference-draft.js";
import { TextField, useForm } from "./form-context.js";
import { RemoveButton } from "./remove-button.js";

const KINDS: readonly AgendaItem["kind"][] = ["INFORMATION", "DISCUSSION", "DECISION"];

interface AgendaProps {
  readonly roundTable: DraftRoundTable;
  /** Position of the round table in the conference file. */
  readonly index: number;
}

/** The agenda of a round table. Items can be added, moved and removed. */
export function Agenda({ roundTable, index }: AgendaProps) {
  const { draft, change } = useForm();
  const list = useRef<HTMLOListElement>(null);
  const { agenda } = roundTable;
  const set = (items: readonly AgendaItem[]): ConferenceDraft => ({
    ...draft,
    roundTables: replaceAt(draft.roundTables, index, { ...roundTable, agenda: items }),
  });
  /** Changes the items and puts the focus on one of them, so that it does not stay on a button that has gone. */
  const arrange = (items: readonly AgendaItem[], focused: number): void => {
    change(set(items));
    // A new field exists after the next rendering.
    // Preact renders first. With a timer, the first typed letter could arrive before the focus.
    queueMicrotask(() => list.current?.querySelectorAll("input")[focused]?.focus());
  };
  const add = (): void => arrange([...agenda, { title: "", kind: "DISCUSSION" }], agenda.length);
  const onEnter = (event: KeyboardEvent): void => {
    if (event.key !== "Enter" || !(event.target instanceof HTMLInputElement)) return;
    event.preventDefault();
    add();
  };
  return (
    <fieldset data-path={`/roundTables/${index}/agenda`} tabIndex={-1}>
      <legend>{t("form.agenda")}</legend>
      <ol className="form-agenda" ref={list} onKeyDown={onEnter}>
        {agenda.map((item, place) => (
          <Item
            key={place}
            path={`/roundTables/${index}/agenda/${place}`}
            item={item}
            place={place}
            isLast={place === agenda.length - 1}
            onChange={(next) => set(replaceAt(agenda, place, next))}
            onMove={(by) => arrange(move(agenda, place, by), place + by)}
            onRemove={() => arrange(removeAt(agenda, place), Math.max(0, place - 1))}
          />
        ))}
      </ol>
      <button type="button" className="button is-small" onClick={add}>
        {t("form.addItem")}
      </button>
    </fieldset>
  );
}

interface ItemProps {
  readonly path: string;
  readonly item: AgendaItem;
  readonly place: number;
  readonly isLast: boolean;
  readonly onChange: (item: AgendaItem) => ConferenceDraft;
  readonly onMove: (by: -1 | 1) => void;
  readonly onRemove: () => void;
}

function Item({ path, item, place, isLast, onChange, onMove, onRemove }: ItemProps) {
  const { change } = useForm();
  const position = place + 1;
  return (
    <li>
      <span className="number" aria-hidden="true">
        {position}.
      </span>
      <TextField
        path={`${path}/title`}
        label={t("form.item", { position })}
        isLabelHidden
        value={item.title}
        onChange={(title) => onChange(renameItem(item, title))}
      />
      <select
        aria-label={t("form.itemKind", { position })}
        value={item.kind}
        onChange={({ target }) => change(onChange({ ...item, kind: target.value as AgendaItem["kind"] }), path)}
      >
        {KINDS.map((kind) => (
          <option key={kind} value={kind}>
            {enumLabel("itemPurpose", kind)}
          </option>
        ))}
      </select>
      <span className="form-moves">
        <MoveButtons name={t("form.item", { position })} isFirst={place === 0} isLast={isLast} onMove={onMove} />
        <RemoveButton label={t("form.remove")} name={t("form.item", { position })} losses={[]} onRemove={onRemove} />
      </span>
      {item.earlierConclusions && (
        <small className="quiet">{t("form.unfinished", { symbols: list(item.earlierConclusions) })}</small>
      )}
    </li>
  );
}
