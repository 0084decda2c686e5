import { useState } from "react";
import { t } from "../../../messages/messages.js";
import type { DelegateList } from "../parts/types.js";

interface SheetChoiceProps {
  readonly sheets: DelegateList["sheets"];
  readonly onChoose: (names: string[]) => void;
}

/** Shows which sheets of a workbook are read, and lets the user choose others. Shows nothing for a plain single sheet. */
export function SheetChoice({ sheets, onChoose }: SheetChoiceProps) {
  const isOpen = sheets.some(({ isRead }) => isRead === null);
  const [chosen, choose] = useState(() =>
    sheets.filter(({ isRead, isHidden }) => isRead ?? !isHidden).map(({ name }) => name),
  );
  if (sheets.length < 2 && !isOpen) return null;
  const toggle = (name: string): void => {
    const names = chosen.includes(name) ? chosen.filter((one) => one !== name) : [...chosen, name];
    choose(names);
    if (!isOpen) onChoose(names);
  };
  return (
    <>
      <fieldset className="choices">
        <legend>{t("list.sheets")}</legend>
        {sheets.map(({ name, isHidden }) => (
          <label key={name} className="radio">
            <input type="checkbox" checked={chosen.includes(name)} onChange={() => toggle(name)} />
            <bdi>{name}</bdi> {isHidden && t("list.hidden")}
          </label>
        ))}
      </fieldset>
      {isOpen && (
        <button
          type="button"
          className="button is-main"
          disabled={chosen.length === 0}
          onClick={() => onChoose(chosen)}
        >
          {t("list.continue")}
        </button>
      )}
    </>
  );
}
