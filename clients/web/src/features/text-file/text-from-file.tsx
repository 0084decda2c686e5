import { type ReactNode, useRef } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import type { DraftField } from "../../parts/forms/use-draft.js";
import { type Corrected, withParagraphs } from "../reading/corrections.js";
import type { CorrectedText } from "../reading/use-corrected-text.js";
import { FileReport } from "./file-report.js";
import { InsertButton, useInsert } from "./insert-button.js";
import { type ReadFile, type Report, reportOf, type SetApart, useStoredFile } from "./read-file.js";
import { SmallButton } from "./small-button.js";
import { TextFileDrop } from "./text-file-drop.js";

interface TextFromFileProps {
  readonly title: DraftField;
  readonly text: CorrectedText;
  readonly locale: Locale;
  readonly isLocked: boolean;
  /** The fields of the title and the text. */
  readonly children: ReactNode;
}

interface Stored {
  /** A file that waits for the user to say what becomes of the text in the field. */
  readonly waiting?: ReadFile | undefined;
  readonly report?: Report;
  /** The places in `report.setApart` of what was taken in. */
  readonly taken?: readonly number[];
}

/** Fills the form of a text from a file. It asks before it replaces anything. */
export function TextFromFile({ title, text, locale, isLocked, children }: TextFromFileProps) {
  const [stored, store] = useStoredFile<Stored>(text.name);
  const { waiting, report, taken = [] } = stored ?? {};
  const root = useRef<HTMLDivElement>(null);
  /** The text of the last file. Another part of that file replaces it without a question. */
  const filled = useRef("");
  const insert = useInsert(() => root.current!.querySelector("textarea"));
  const write = (next: Corrected): void => {
    text.write(next.text);
    text.correct(next.corrections, next.text);
  };
  const fill = (file: ReadFile, isAdded = false): void => {
    // A kind would also apply to the paragraphs that are there.
    const levels = file.corrections.flatMap(({ line, level }) => (level ? [{ line, level }] : []));
    write(isAdded ? withParagraphs(text, { text: file.text, corrections: levels }) : file);
    filled.current = file.text;
    if (file.title && (title.text.trim() === "" || (!isAdded && title.text === report?.title))) title.write(file.title);
    const earlier = isAdded ? (report?.setApart ?? []) : [];
    const notes = file.notes.filter(({ line }) => line === null);
    store({
      report: reportOf({ ...file, notes, setApart: [...earlier, ...file.setApart] }),
      taken: isAdded ? taken : [],
    });
    requestAnimationFrame(() => showReport(root.current));
  };
  const take = (piece: SetApart, index: number): void => {
    write(withPiece(text, piece, report!.setApart.slice(0, index)));
    store({ ...stored, taken: [...taken, index] });
  };
  const actions = (piece: SetApart, index: number): ReactNode => {
    if (piece.kind === "STRUCK") return <InsertButton words={piece.text} insert={insert} isOff={isLocked} />;
    const isTaken = taken.includes(index) && text.text.includes(piece.text);
    const label = piece.kind === "TITLE_BLOCK" ? "atStart" : "atEnd";
    return (
      <SmallButton
        message={`textFile.${isTaken ? "taken" : label}`}
        isOff={isTaken || isLocked}
        onPress={() => take(piece, index)}
      />
    );
  };
  const answer = (choice: Choice): void => {
    if (choice === "keep") store({ ...stored, waiting: undefined });
    else fill(waiting!, choice === "atEnd");
    root.current!.querySelector("button")!.focus();
  };
  const isEmpty = text.text.trim() === "";
  const read = (file: ReadFile, isPart: boolean): void => {
    const isUntouched = isEmpty || (isPart && text.text === filled.current);
    if (isUntouched && !isLocked) fill(file);
    else store({ ...stored, waiting: file });
  };
  return (
    <div className="text-file" ref={root}>
      <TextFileDrop locale={locale} onRead={read} />
      {waiting && <Question name={waiting.name} isLocked={isLocked} onAnswer={answer} />}
      {report?.title && !isEmpty && <TitleOffer offered={report.title} title={title} isLocked={isLocked} />}
      {children}
      {report && !isEmpty && <FileReport report={report} actions={actions} />}
    </div>
  );
}

/** Stands above a title that the form had before the file, such as that of the agenda item. */
function TitleOffer({
  offered,
  title,
  isLocked,
}: Pick<TextFromFileProps, "title" | "isLocked"> & { readonly offered: string }) {
  if (title.text.trim() === offered) return null;
  const take = (): void => {
    title.write(offered);
    document.getElementsByName(title.name)[0]?.focus();
  };
  return (
    <p className="notice">
      {t("textFile.ownTitle", { title: offered })}{" "}
      <SmallButton message="textFile.useTitle" isOff={isLocked} onPress={take} />
    </p>
  );
}

/** On a phone, the report lies below the screen. Nothing moves under somebody who is typing. */
function showReport(root: HTMLElement | null): void {
  if (document.activeElement?.matches("input, textarea")) return;
  root?.querySelector(".file-report .notice")?.scrollIntoView({ block: "center" });
}

const CHOICES = ["replace", "atEnd", "keep"] as const;
type Choice = (typeof CHOICES)[number];

function Question(props: {
  readonly name: string;
  readonly isLocked: boolean;
  readonly onAnswer: (choice: Choice) => void;
}) {
  return (
    <div className="notice is-warning" role="alert">
      <p>{t("textFile.question", { name: props.name })}</p>
      <p className="row-of-buttons">
        {CHOICES.map((one) => (
          <SmallButton
            key={one}
            message={`textFile.${one}`}
            isOff={props.isLocked}
            onPress={() => props.onAnswer(one)}
          />
        ))}
      </p>
    </div>
  );
}

/** The lines of a title block stand at the start in the order of the file, and everything else at the end without a number. */
function withPiece(field: Corrected, { kind, text }: SetApart, earlier: readonly SetApart[]): Corrected {
  if (kind !== "TITLE_BLOCK") return withParagraphs(field, { text, corrections: [{ line: 1, level: "UNNUMBERED" }] });
  const at = earlier.reduce(
    (end, one) => (field.text.startsWith(`${one.text}\n\n`, end) ? end + one.text.length + 2 : end),
    0,
  );
  return withParagraphs(field, { text, corrections: [{ line: 1, kind: "PREAMBULAR", level: "PARAGRAPH" }] }, at);
}
