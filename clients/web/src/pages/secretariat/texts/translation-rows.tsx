import { type ReactNode, useEffect, useRef, useState } from "react";
import type { Locale } from "../../../api/generated/types.js";
import { t } from "../../../messages/messages.js";
import { labelOf, TranslationRow } from "./translation-row.js";
import { nextRow, type Row, type Typed } from "./translation.js";

interface RowsProps {
  readonly rows: readonly Row[];
  readonly from: Locale;
  readonly original: Locale;
  readonly to: Locale;
  readonly isEditable: (key: string) => boolean;
  readonly write: (key: string, typed: Typed) => void;
  /** Opens a row of a checked translation; null unless that can be replaced. */
  readonly onReplace: ((row: Row) => void) | null;
  /** Shown when everything is translated. */
  readonly children: ReactNode;
}

/** The paragraphs. One is open at a time: the one that the user has chosen, or else the first that is not done. */
export function Rows({ rows, isEditable, write, onReplace, children, ...languages }: RowsProps) {
  const editable = rows.filter(({ key }) => isEditable(key));
  const [chosen, setChosen] = useState(() => nextRow(editable, null)?.key ?? null);
  const open = editable.find(({ key }) => key === chosen) ?? nextRow(editable, null);
  const file = useRef<HTMLDivElement>(null);
  const [isFinished, setFinished] = useState(false);
  const [hasChosen, setHasChosen] = useState(false);
  const isComplete = editable.length > 0 && !open;
  useEffect(() => {
    if (isFinished && isComplete) file.current?.querySelector("button")?.focus();
  }, [isFinished, isComplete]);
  const choose = (key: string): void => {
    setHasChosen(true);
    setChosen(key);
  };
  const goOn = (row: Row): void => {
    const isDone = row.translation.trim() !== "";
    if (isDone) write(row.key, { text: row.translation, original: row.original, seen: row.filed, isDone });
    const next = nextRow(editable, row.key);
    setHasChosen(true);
    setChosen(next?.key ?? (isDone ? null : row.key));
    setFinished(next === null && isDone);
  };
  return (
    <>
      <ol className="translation">
        {rows.map((row) => (
          <TranslationRow
            key={row.key}
            row={row}
            {...languages}
            isOpen={row.key === open?.key}
            takesFocus={hasChosen}
            onOpen={isEditable(row.key) ? () => choose(row.key) : onReplace && (() => onReplace(row))}
            onType={(text) => {
              setChosen(row.key);
              setFinished(false);
              write(row.key, { text, original: row.translatedFrom, seen: row.seen, isDone: false });
            }}
            onChoose={(text) => {
              setChosen(row.key);
              write(row.key, { text, original: row.translatedFrom, seen: row.filed, isDone: false });
            }}
            onNext={() => goOn(row)}
          />
        ))}
      </ol>
      {isComplete ? (
        <div className="translation-file" ref={file}>
          {children}
        </div>
      ) : (
        open && (
          <div className="translation-file">
            <p className="quiet">
              {t("translate.stillOpen", { paragraph: labelOf(open), button: t("translate.next") })}{" "}
              {t("translate.then")}
            </p>
          </div>
        )
      )}
    </>
  );
}
