import "./text-file.css";
import { type ReactNode, useState } from "react";
import { t } from "../../messages/messages.js";
import { withEnglish } from "../../parts/failure.js";
import { FILE_NOTES, type Note, type Report, SET_APART, type SetApart } from "./read-file.js";

interface FileReportProps {
  readonly report: Report;
  /** The buttons of something that was set apart, by its place in `report.setApart`. */
  readonly actions: (piece: SetApart, index: number) => ReactNode;
  readonly children?: ReactNode;
}

/** What to check in a file, and everything in it that is in no paragraph. */
export function FileReport({ report: { name, notes, setApart }, actions, children }: FileReportProps) {
  const heading = t("textFile.read", { name });
  return (
    <section className="panel file-report" aria-label={heading}>
      <p role="status">
        <strong>{heading}</strong>
      </p>
      {[...new Set(notes.flatMap(wordsOf))].map((words) => (
        <p key={words} className="notice is-warning small">
          {words}
        </p>
      ))}
      <p className="small quiet">{t(setApart.length > 0 ? "textFile.setApart" : "textFile.nothingApart")}</p>
      {SET_APART.map((kind) => (
        <Group key={kind} kind={kind} setApart={setApart} actions={actions} />
      ))}
      {children}
    </section>
  );
}

/** Its rows are drawn only while it is open, because a long file has hundreds. A few struck words are shown at once. */
function Group({
  kind,
  setApart,
  actions,
}: Pick<SetApart, "kind"> & Pick<Report, "setApart"> & Pick<FileReportProps, "actions">) {
  const pieces = [...setApart.entries()].filter(([, piece]) => piece.kind === kind);
  const [chosen, choose] = useState<boolean | null>(null);
  const isOpen = chosen ?? (kind === "STRUCK" && pieces.length <= 5);
  if (pieces.length === 0) return null;
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => choose(currentTarget.open)}>
      <summary>
        {t(`textFile.kind.${kind}`)} ({pieces.length})
      </summary>
      <ul>
        {isOpen &&
          pieces.map(([index, piece]) => (
            <li key={index}>
              <p dir="auto">{piece.text}</p>
              {actions(piece, index)}
            </li>
          ))}
      </ul>
    </details>
  );
}

/** Of the notes about single paragraphs, only a removed hyphen changes words. */
function wordsOf({ kind, typed, message, line }: Note): string[] {
  if (kind === "HYPHEN_REMOVED") return [t("textFile.hyphen", { typed })];
  if (line !== null) return [];
  const known = FILE_NOTES.find((one) => one === kind);
  if (!known) return [withEnglish(t("textFile.note.CHECK_WORDS"), message)];
  const words = t(`textFile.note.${known}`);
  if (known === "SEVERAL_TEXTS" && typed !== "") return [`${words} ${t("textFile.notRead", { titles: typed })}`];
  return [typed === "" || known === "STRUCK_WORDS" ? words : t("refusal.objects", { message: words, objects: typed })];
}
