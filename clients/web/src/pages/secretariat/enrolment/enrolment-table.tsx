import { useState } from "react";
import { enumLabel } from "../../../parts/forms/action.js";
import { list, number } from "../../../messages/formats.js";
import { isKey, t } from "../../../messages/messages.js";
import { withEnglish } from "../../../parts/failure.js";
import type { Line } from "../parts/types.js";

interface EnrolmentTableProps {
  readonly lines: readonly Line[];
  /** Whether all lines, or some, have been enrolled. */
  readonly isDone: boolean;
  readonly isBegun: boolean;
  /** Confirms the name in a line, or takes that back. Null once the enrolment has started. */
  readonly onToggleName: ((line: Line) => void) | null;
}

/** Drawing thousands of lines at once would take seconds. */
const LINES_AT_ONCE = 500;

/** The lines of the list with the effect of each; optionally only those with problems. */
export function EnrolmentTable({ lines, isDone, isBegun, onToggleName }: EnrolmentTableProps) {
  const [onlyProblems, setOnlyProblems] = useState(false);
  const [most, setMost] = useState(LINES_AT_ONCE);
  const hasSheets = lines.some(({ sheet }) => sheet !== null);
  const hasContacts = lines.some(({ email, language }) => email !== null || language !== null);
  const count = (action: string): number => lines.filter(({ result }) => result?.action === action).length;
  const problems = count("PROBLEM");
  const warned = lines.filter(({ result }) => result?.warning);
  const shown = onlyProblems
    ? lines.filter((line) => line.result?.action === "PROBLEM" || line.result?.warning || line.isNameConfirmed)
    : lines;
  return (
    <>
      {(isDone || !isBegun) && (
        <p role="status" className={isDone ? "notice is-good" : problems > 0 ? "notice is-warning" : "notice"}>
          {t(isDone ? "list.done" : "list.would", {
            add: count("ADD"),
            change: count("CHANGE_FUNCTION") + count("CHANGE_CONTACT"),
            same: count("UNCHANGED"),
            problems,
          })}
        </p>
      )}
      {!isBegun && warned.length > 0 && (
        <p className="notice is-warning">
          {t("list.warnings", { lines: list(warned.map((line) => number(line.number))) })}
        </p>
      )}
      <label className="radio">
        <input type="checkbox" checked={onlyProblems} onChange={({ target }) => setOnlyProblems(target.checked)} />
        {t("list.onlyProblems")}
      </label>
      <div className="table-frame" tabIndex={0} role="region" aria-label={t("list.lines")}>
        <table className="list">
          <thead>
            <tr>
              {hasSheets && <th scope="col">{t("list.sheet")}</th>}
              <th scope="col">{t("list.number")}</th>
              <th scope="col">{t("people.country")}</th>
              <th scope="col">{t("people.name")}</th>
              <th scope="col">{t("people.function")}</th>
              {hasContacts && <th scope="col">{t("list.email")}</th>}
              {hasContacts && <th scope="col">{t("list.language")}</th>}
              <th scope="col">{t("list.action")}</th>
            </tr>
          </thead>
          <tbody>
            {shown.slice(0, most).map((line) => (
              <LineRow
                key={`${line.sheet} ${line.number}`}
                line={line}
                hasContacts={hasContacts}
                onToggleName={onToggleName}
              />
            ))}
          </tbody>
        </table>
      </div>
      {shown.length > most && (
        <button type="button" className="button" onClick={() => setMost(most + LINES_AT_ONCE)}>
          {t("list.more", { shown: number(most), all: number(shown.length) })}
        </button>
      )}
    </>
  );
}

interface LineRowProps extends Pick<EnrolmentTableProps, "onToggleName"> {
  readonly line: Line;
  readonly hasContacts: boolean;
}

function LineRow({ line, hasContacts, onToggleName }: LineRowProps) {
  // The box keeps the focus while the server checks a name that is no longer confirmed.
  const [wasToggled, setToggled] = useState(false);
  const replaced = line.email && line.result?.contactBefore?.email;
  return (
    <tr data-action={line.result?.action}>
      {line.sheet !== null && <td dir="auto">{line.sheet}</td>}
      <td className="number">{number(line.number)}</td>
      <td dir="auto">{line.delegation}</td>
      <td dir="auto">{line.name}</td>
      <td>{enumLabel("function", line.function)}</td>
      {hasContacts && (
        <td>
          <bdi>{line.email}</bdi>{" "}
          {replaced && replaced !== line.email && <small>{t("list.replaces", { address: replaced })}</small>}
        </td>
      )}
      {hasContacts && <td>{line.language && enumLabel("language", line.language)}</td>}
      <td>
        {line.result ? enumLabel("enrolment", line.result.action) : "…"}
        {line.result?.problem && <span className="problem">{problemIn(line)}</span>}
        {line.result?.warning && <span className="problem">{enumLabel("lineWarning", line.result.warning)}</span>}
        {onToggleName && (wasToggled || line.isNameConfirmed || line.result?.mayConfirmName) && (
          <label className="radio">
            <input
              type="checkbox"
              checked={line.isNameConfirmed}
              onChange={() => {
                setToggled(true);
                onToggleName(line);
              }}
            />
            {t("list.confirmName")}
            <span className="unseen"> {line.name}</span>
          </label>
        )}
      </td>
    </tr>
  );
}

/** Returns the problem of a line in the language of the page. A newer server can have kinds that the page does not know. */
export function problemIn({ result }: Line): string {
  const key = `lineProblem.${result?.problem}`;
  return isKey(key)
    ? t(key, { detail: result?.problemDetail ?? "" })
    : result?.message
      ? withEnglish(t("refusal.INVALID_INPUT"), result.message)
      : "";
}
