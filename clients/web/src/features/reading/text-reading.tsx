import "./reading.css";
import { type KeyboardEvent, useCallback, useId, useMemo, useRef, useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { errorMessage } from "../../parts/forms/action.js";
import { useTimes } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";
import { type Correction, withCorrections } from "./corrections.js";
import { ParagraphChoices, ReadRow } from "./read-row.js";
import type { CorrectedText } from "./use-corrected-text.js";
import { type Reading, useReading } from "./use-reading.js";

interface TextReadingProps {
  readonly field: CorrectedText;
  readonly locale: Locale;
  readonly recommendationId: string | null;
  readonly privateDraftId: string | null;
}

/** Shows how the server reads the text that the user types, and lets them correct each paragraph. */
export function TextReading({ field, locale, ...revised }: TextReadingProps) {
  const { text, corrections } = field;
  const { reading, failure, retry, text: readText } = useReading({ text, corrections, locale, ...revised });
  const [heading, times] = [useId(), useTimes()];
  // Lines of an earlier text may have moved, so nothing can be corrected until the present one is read.
  const isCurrent = readText === text;
  const correct = (added: readonly Correction[]): void => field.correct(withCorrections(corrections, added));
  return (
    <section className="stack reading" aria-labelledby={heading} aria-busy={!isCurrent && failure === null}>
      <h3 id={heading}>{t("reading.heading")}</h3>
      {failure !== null && (
        <div className="notice is-warning stack" role="alert">
          <p>{t("reading.failed", { cause: failure })}</p>
          <button type="button" className="button is-small" onClick={retry}>
            {t("page.tryAgain")}
          </button>
        </div>
      )}
      {reading?.problem && <Problem message={errorMessage(reading.problem.code, reading.problem, times)} />}
      {reading && !reading.problem && (
        <Paragraphs reading={reading} lang={locale.toLowerCase()} correct={isCurrent ? correct : null} />
      )}
      {corrections.length > 0 && (
        <button type="button" className="button is-small" onClick={() => field.correct([])}>
          {t("reading.reset")}
        </button>
      )}
    </section>
  );
}

interface ParagraphsProps {
  readonly reading: Reading;
  readonly lang: string;
  /** Null while the reading is out of date. */
  readonly correct: ((corrections: readonly Correction[]) => void) | null;
}

/** The list is one stop of the Tab key, however long it is. The arrow keys move in it. */
function Paragraphs({ reading: { paragraphs, notes }, lang, correct }: ParagraphsProps) {
  const list = useRef<HTMLOListElement>(null);
  const [focused, setFocused] = useState(0);
  const [open, setOpen] = useState<number | null>(null);
  const toggle = useCallback((line: number) => setOpen((last) => (last === line ? null : line)), []);
  const notesByLine = useMemo(() => groupByLine(notes), [notes]);
  const current = Math.min(focused, paragraphs.length - 1);
  const focus = (index: number): void => list.current?.children[index]?.querySelector("button")?.focus();
  const move = (event: KeyboardEvent): void => {
    const index = { ArrowDown: current + 1, ArrowUp: current - 1, Home: 0, End: paragraphs.length - 1 }[event.key];
    if (index === undefined || !(event.target as Element).matches(".read-row")) return;
    event.preventDefault();
    focus(index);
  };
  const noted = paragraphs.flatMap(({ line }, index) => (notesByLine.has(line) ? [index] : []));
  const change = (correction: Correction): void => {
    if (correction.isOmitted) focus(current === 0 ? 1 : current - 1);
    correct?.([correction]);
  };
  /** The button that was pressed disappears, so the focus goes to the paragraph at `index`. */
  const omitter = (index: number, start: number, end?: number): (() => void) | null => {
    const omitted = paragraphs.slice(start, end).map(({ line }) => ({ line, isOmitted: true }));
    return omitted.length === 0 ? null : () => (focus(index), correct?.(omitted));
  };
  return (
    <>
      <p className="small quiet">{t("reading.hint", { count: paragraphs.length })}</p>
      <Summary
        notes={notes}
        count={noted.length}
        correct={correct}
        onNext={() => focus(noted.find((one) => one > current) ?? noted[0]!)}
      />
      <ol className="read-rows" ref={list} onKeyDown={move}>
        {paragraphs.map((paragraph, index) => (
          <li key={paragraph.line} data-kind={paragraph.kind}>
            {paragraph.kind !== paragraphs[index - 1]?.kind && <h4>{t(`reading.kind.${paragraph.kind}`)}</h4>}
            <ReadRow
              paragraph={paragraph}
              index={index}
              notes={notesByLine.get(paragraph.line)}
              lang={lang}
              isOpen={open === paragraph.line}
              isTabStop={index === current}
              onFocus={setFocused}
              onToggle={toggle}
            />
            {open === paragraph.line && (
              <ParagraphChoices
                paragraph={paragraph}
                onChange={correct && change}
                onFirst={omitter(index, 0, index)}
                onLast={omitter(index, index + 1)}
              />
            )}
          </li>
        ))}
      </ol>
    </>
  );
}

interface SummaryProps extends Pick<ParagraphsProps, "correct"> {
  readonly notes: Reading["notes"];
  /** How many paragraphs have notes. */
  readonly count: number;
  readonly onNext: () => void;
}

function Summary({ notes, count, correct, onNext }: SummaryProps) {
  const [marks, omitted] = (["PAGE_MARK", "OMITTED"] as const).map((kind) => notes.filter((one) => one.kind === kind));
  if (notes.length === 0) return null;
  const button = (label: string, onClick: () => void) => (
    <button type="button" className="button is-small" disabled={!correct} onClick={onClick}>
      {label}
    </button>
  );
  const omit = (some: Reading["notes"], isOmitted: boolean) => () =>
    correct?.(some.map(({ line }) => ({ line, isOmitted })));
  return (
    <div className={count > 0 ? "notice is-warning" : "notice"}>
      {count > 0 && <p role="status">{t("reading.toCheck", { count })}</p>}
      {omitted!.length > 0 && <p>{t("reading.omitted", { texts: startsOf(omitted!) })}</p>}
      <p className="row-of-buttons">
        {count > 0 && button(t("reading.next"), onNext)}
        {marks!.length > 0 && button(t("reading.omitMarks"), omit(marks!, true))}
        {omitted!.length > 0 && button(t("reading.putBack"), omit(omitted!, false))}
      </p>
    </div>
  );
}

/** Of many paragraphs, it names the first and the last ones. */
function startsOf(notes: Reading["notes"]): string {
  const starts = notes.map(({ typed }) => typed.slice(0, 60));
  return (starts.length > 8 ? [...starts.slice(0, 4), "…", ...starts.slice(-3)] : starts).join(" · ");
}

function groupByLine(notes: Reading["notes"]): Map<number, Reading["notes"][number][]> {
  const groups = new Map<number, Reading["notes"][number][]>();
  for (const note of notes) {
    if (!groups.has(note.line)) groups.set(note.line, []);
    groups.get(note.line)!.push(note);
  }
  return groups;
}
