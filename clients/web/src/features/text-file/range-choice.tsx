import "./text-file.css";
import { useState } from "react";
import { t } from "../../messages/messages.js";
import { Problem } from "../../parts/problem.js";
import { useUpload } from "../../parts/files/use-upload.js";
import { directionOf } from "../reading/read-row.js";
import type { FileRange } from "./read-file.js";
import { SmallButton } from "./small-button.js";

interface RangeChoiceProps<Answer> {
  /** The route with its query, to which the choice is added. */
  readonly path: string;
  readonly file: File;
  readonly range: FileRange;
  readonly onRead: (answer: Answer, file: File) => void;
}

/** Lets the user say where the text begins and ends in its file. The lists are drawn only while they are shown. */
export function RangeChoice<Answer>({ path, file, range, onRead }: RangeChoiceProps<Answer>) {
  const [isOpen, setOpen] = useState(false);
  // With 0 as the last paragraph, the server finds the end.
  const [{ first, last }, choose] = useState({ first: range.first, last: range.last });
  const { state, send } = useUpload(`${path}&first=${first}${last === 0 ? "" : `&last=${last}`}`, onRead);
  const options = (from: number) =>
    range.outline.slice(from - 1).map((start, index) => (
      <option key={from + index} value={from + index}>
        {start}
      </option>
    ));
  const directionAt = (place: number) => directionOf(range.outline[place - 1] ?? t("textFile.range.toEnd"));
  const chooseFirst = (next: number): void => choose({ first: next, last: next > last ? 0 : last });
  return (
    <details className="file-range" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{t("textFile.range")}</summary>
      {isOpen && (
        <div>
          <label>
            {t("textFile.range.first")}
            <select dir={directionAt(first)} value={first} onChange={({ target }) => chooseFirst(Number(target.value))}>
              {options(1)}
            </select>
          </label>
          <label>
            {t("textFile.range.last")}
            <select
              dir={directionAt(last)}
              value={last}
              onChange={({ target }) => choose({ first, last: Number(target.value) })}
            >
              <option value={0}>{t("textFile.range.toEnd")}</option>
              {options(first)}
            </select>
          </label>
          <SmallButton message="textFile.range.read" isOff={state?.kind === "sending"} onPress={() => send([file])} />
          <p className="small quiet" aria-live="polite">
            {state?.kind === "sending" && t("upload.reading", { name: file.name })}
          </p>
          <Problem message={state?.kind === "failed" ? state.message : null} />
        </div>
      )}
    </details>
  );
}
