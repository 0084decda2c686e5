import { type RefObject, useState } from "react";
import { FileReport } from "../../features/text-file/file-report.js";
import { InsertButton, useInsert } from "../../features/text-file/insert-button.js";
import { LanguageWarning } from "../../features/text-file/language-warning.js";
import { type FileParagraph, type Report, reportOf, useStoredFile } from "../../features/text-file/read-file.js";
import { SmallButton } from "../../features/text-file/small-button.js";
import { TextFileDrop } from "../../features/text-file/text-file-drop.js";
import { t } from "../../messages/messages.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import type { Task } from "./tasks.js";

interface ParagraphFromFileProps {
  readonly task: Task;
  readonly field: RefObject<HTMLTextAreaElement | null>;
  /** What the field holds. */
  readonly typed: string;
  readonly onUse: (text: string) => void;
}

interface Stored extends Report {
  readonly paragraphs: readonly FileParagraph[];
}

/** Offers the paragraphs of a translated file. The file stays for the other tasks of the same text and language. */
export function ParagraphFromFile({ task, field, typed, onUse }: ParagraphFromFileProps) {
  const [file, store] = useStoredFile<Stored>(`desk ${task.symbol} ${task.locale}`);
  const [chosen, choose] = useState<number | null>(null);
  const [replaced, setReplaced] = useState<string | null>(null);
  const insert = useInsert(() => field.current);
  const options = file ? [{ label: null, text: file.title ?? "" }, ...file.paragraphs] : [];
  const index = chosen ?? (file ? placeOf(task, file.paragraphs) : -1);
  const words = options[index]?.text ?? "";
  const isUsed = typed === words && replaced !== null;
  const swap = (): void => {
    setReplaced(isUsed ? null : typed);
    onUse(isUsed ? replaced : words);
  };
  return (
    <div className="text-file">
      {/* The tasks have English numbers in every language. */}
      <TextFileDrop
        locale="EN"
        onRead={(read) => (choose(null), store({ ...reportOf(read), paragraphs: read.paragraphs }))}
      />
      {file && (
        <>
          <LanguageWarning paragraphs={file.paragraphs} wanted={task.locale} />
          <div className="panel text-file">
            <label>
              {t("textFile.paragraph")}
              <select value={words ? index : -1} onChange={({ target }) => choose(Number(target.value))}>
                <option value={-1}>–</option>
                {options.map(
                  ({ label, text }, at) =>
                    text && (
                      <option key={at} value={at}>
                        {label} {text.slice(0, 80)}
                      </option>
                    ),
                )}
              </select>
            </label>
            <p className="is-lines" {...writtenIn(task.locale)}>
              {words}
            </p>
            <p className="row-of-buttons">
              <SmallButton message={isUsed ? "page.undo" : "textFile.use"} isOff={words === ""} onPress={swap} />
              <SmallButton message="textFile.keep" onPress={() => (field.current!.focus(), store(null))} />
            </p>
          </div>
          <FileReport report={file} actions={({ text }) => <InsertButton words={text} insert={insert} />} />
        </>
      )}
    </div>
  );
}

/** Returns 0 for the title, the position of the only paragraph with the number of the task, or else -1. */
function placeOf({ kind, paragraphKind, paragraphNumber }: Task, paragraphs: readonly FileParagraph[]): number {
  if (kind === "TITLE") return 0;
  let path: string[] = [];
  const places = paragraphs.flatMap(({ kind: part, level, label }, index) => {
    const depth = ["PARAGRAPH", "SUBPARAGRAPH", "SUB_SUBPARAGRAPH"].indexOf(level);
    path = depth === -1 || !label ? [] : [...path.slice(0, depth), label.replace(".", "")];
    const number = part === "PREAMBULAR" ? String(index + 1) : path.join(" ");
    return part === paragraphKind && number === paragraphNumber ? [index + 1] : [];
  });
  return places.length === 1 ? places[0]! : -1;
}
