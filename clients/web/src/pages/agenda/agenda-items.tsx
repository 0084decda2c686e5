import { useRef, useState } from "react";
import type { AgendaItemKind } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel, idempotencyKey } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { ItemOrigin } from "../../parts/round-table/item-origin.js";
import { move, MoveButtons } from "../../parts/forms/move-buttons.js";
import type { ItemValues, RoundTable } from "./agenda-changes.js";
import { SourcesDialog } from "./sources-dialog.js";
import { TitleFields } from "../../features/planning/title-fields.js";
import { titleIn } from "../../features/planning/titles.js";
import { whenAndWhere } from "../../features/planning/when-and-where.js";
import { PresentationDialog } from "../../features/presentation/presentation-dialog.js";

const KINDS: readonly AgendaItemKind[] = ["INFORMATION", "DISCUSSION", "DECISION"];

interface AgendaItemsProps {
  /** Whether adding an item has the filled button. */
  readonly isNextStep: boolean;
  readonly roundTable: RoundTable;
  readonly items: readonly ItemValues[];
  readonly onChange: (items: readonly ItemValues[]) => void;
  readonly reload: () => void;
}

/** The agenda items with their fields. Items can be added, moved and removed. */
export function AgendaItems({ roundTable, items, onChange, reload, isNextStep }: AgendaItemsProps) {
  const rows = useRef<HTMLOListElement>(null);
  const add = (): void => {
    const id = `new ${idempotencyKey()}`;
    onChange([...items, { id, titles: {}, kind: "DISCUSSION", minutes: null, sittingId: null }]);
    // The new field exists after the next rendering.
    // Preact renders first. With a timer, the first typed letter could arrive before the focus.
    queueMicrotask(() => rows.current?.querySelector<HTMLElement>(":scope > li:last-child input")?.focus());
  };
  return (
    <>
      <ol className="sheet agenda-items" ref={rows}>
        {items.map((item, index) => (
          <ItemRow
            key={item.id}
            roundTable={roundTable}
            item={item}
            position={index + 1}
            isLast={index === items.length - 1}
            onChange={(changed) => onChange(items.map((one) => (one === item ? { ...item, ...changed } : one)))}
            onMove={(by) => onChange(move(items, index, by))}
            onRemove={() => onChange(items.filter((one) => one !== item))}
            reload={reload}
          />
        ))}
      </ol>
      <p>
        <button type="button" className={isNextStep ? "button is-main" : "button"} onClick={add}>
          {t("form.addItem")}
        </button>
      </p>
    </>
  );
}

interface ItemRowProps {
  readonly roundTable: RoundTable;
  readonly item: ItemValues;
  readonly position: number;
  readonly isLast: boolean;
  readonly onChange: (changed: Partial<ItemValues>) => void;
  readonly onMove: (by: -1 | 1) => void;
  readonly onRemove: () => void;
  readonly reload: () => void;
}

function ItemRow({ roundTable, item, position, isLast, onChange, onMove, onRemove, reload }: ItemRowProps) {
  const { titles, kind, minutes } = item;
  const [isPresenting, setPresenting] = useState(false);
  const language = locale();
  const name = titleIn(titles, language) || t("form.item", { position });
  const saved = roundTable.agendaItems.find(({ id }) => id === item.id);
  const others = roundTable.conference.workingLanguages.filter((one) => one !== language);
  return (
    <li aria-label={name}>
      <span className="number">{position}.</span>
      <div className="agenda-fields">
        <TitleFields titles={titles} languages={[language]} onChange={(next) => onChange({ titles: next })} />
        <div className="plan-row">
          <label>
            <span>{t("plan.purpose")}</span>
            <select value={kind} onChange={({ target }) => onChange({ kind: target.value as AgendaItemKind })}>
              {KINDS.map((one) => (
                <option key={one} value={one}>
                  {enumLabel("itemPurpose", one)}
                </option>
              ))}
            </select>
          </label>
          <label className="agenda-minutes">
            <span>{t("plan.minutes")}</span>
            <input
              type="number"
              min={1}
              max={1440}
              value={minutes ?? ""}
              onChange={({ target }) => onChange({ minutes: target.value === "" ? null : Number(target.value) })}
            />
          </label>
          <SittingOfItem roundTable={roundTable} item={item} onChange={onChange} />
        </div>
        <details>
          <summary>{t("plan.otherLanguages")}</summary>
          <TitleFields titles={titles} languages={others} onChange={(next) => onChange({ titles: next })} />
        </details>
        {saved && (
          <p className="row-of-buttons">
            <button type="button" className="button is-small" onClick={() => setPresenting(true)}>
              {t("plan.presentation")}
              <span className="unseen"> {name}</span>
            </button>
            <Sources roundTable={roundTable} item={saved} name={name} reload={reload} />
          </p>
        )}
        {isPresenting && (
          <ErrorBoundary onClose={() => setPresenting(false)}>
            <PresentationDialog
              agendaItemId={item.id}
              title={name}
              languages={roundTable.conference.workingLanguages}
              onClose={() => setPresenting(false)}
            />
          </ErrorBoundary>
        )}
      </div>
      <div className="agenda-moves">
        <MoveButtons name={name} isFirst={position === 1} isLast={isLast} onMove={onMove} />
        <button type="button" className="button is-small is-plain" onClick={onRemove}>
          {t("form.remove")}
          <span className="unseen"> {name}</span>
        </button>
      </div>
    </li>
  );
}

interface SourcesProps extends Pick<ItemRowProps, "roundTable" | "reload"> {
  /** The item as it is saved. */
  readonly item: RoundTable["agendaItems"][number];
  readonly name: string;
}

/** The themes and earlier conclusions from which the item originates, and a button to choose them. */
function Sources({ roundTable, item, name, reload }: SourcesProps) {
  const [isChoosing, setChoosing] = useState(false);
  return (
    <>
      <button type="button" className="button is-small" onClick={() => setChoosing(true)}>
        {t("plan.sources")} …<span className="unseen"> {name}</span>
      </button>
      <ItemOrigin item={item} />
      {isChoosing && (
        <SourcesDialog
          roundTable={roundTable}
          item={item}
          name={name}
          onClose={() => setChoosing(false)}
          reload={reload}
        />
      )}
    </>
  );
}

/** The sitting for which the item is planned, if the round table has more than one. */
function SittingOfItem({ roundTable, item, onChange }: Pick<ItemRowProps, "roundTable" | "item" | "onChange">) {
  const times = useTimes();
  if (roundTable.sittings.length < 2 && item.sittingId === null) return null;
  return (
    <label className="agenda-sitting">
      <span>{t("plan.sitting")}</span>
      <select value={item.sittingId ?? ""} onChange={({ target }) => onChange({ sittingId: target.value || null })}>
        <option value="">{t("plan.noSitting")}</option>
        {roundTable.sittings.map((sitting) => (
          <option key={sitting.id} value={sitting.id}>
            {whenAndWhere(sitting, times)}
          </option>
        ))}
      </select>
    </label>
  );
}
