import { memo } from "react";
import type { ParagraphKind, ParagraphLevel } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { tabStops } from "../../parts/text/tab-stops.js";
import type { Correction } from "./corrections.js";
import type { Reading } from "./use-reading.js";

type Paragraph = Reading["paragraphs"][number];

const KINDS: readonly ParagraphKind[] = ["PREAMBULAR", "OPERATIVE"];
const LEVELS: readonly ParagraphLevel[] = [
  "PARAGRAPH",
  "SUBPARAGRAPH",
  "SUB_SUBPARAGRAPH",
  "UNNUMBERED",
  "HEADING",
  "ANNEX",
];

interface ReadRowProps {
  readonly paragraph: Paragraph;
  readonly index: number;
  readonly notes: Reading["notes"] | undefined;
  readonly lang: string;
  readonly isOpen: boolean;
  readonly isTabStop: boolean;
  readonly onFocus: (index: number) => void;
  readonly onToggle: (line: number) => void;
}

/** A paragraph as it will be printed, and what to check in it. It is not drawn again with each key that the user types. */
export const ReadRow = memo(function ReadRow({
  paragraph,
  index,
  notes,
  lang,
  isOpen,
  isTabStop,
  ...on
}: ReadRowProps) {
  const { line, level, label, text } = paragraph;
  return (
    <>
      <button
        type="button"
        className="read-row"
        data-level={level}
        lang={lang}
        dir={directionOf(text)}
        tabIndex={isTabStop ? 0 : -1}
        aria-expanded={isOpen}
        onFocus={() => on.onFocus(index)}
        onClick={() => on.onToggle(line)}
      >
        {label && (
          <b>
            <bdi dir={lang === "ar" ? "rtl" : "ltr"}>{label}</bdi>{" "}
          </b>
        )}
        <span style={tabStops(text)}>{text}</span>
      </button>
      {notes?.map(({ kind, typed }, place) => (
        <p key={place} className="small read-note">
          {kind !== "OMITTED" && t(`reading.note.${kind}`, { typed, label: label ?? "" })}
        </p>
      ))}
    </>
  );
});

/** The label may be in another script than the words, so `dir="auto"` cannot decide. */
export const directionOf = (text: string): "rtl" | "ltr" => (/^\P{L}*\p{Script=Arabic}/u.test(text) ? "rtl" : "ltr");

interface ParagraphChoicesProps {
  readonly paragraph: Paragraph;
  /** Null while nothing can be corrected. */
  readonly onChange: ((correction: Correction) => void) | null;
  /** Leave out all paragraphs before or after this one; null if there are none. */
  readonly onFirst: (() => void) | null;
  readonly onLast: (() => void) | null;
}

export function ParagraphChoices({
  paragraph: { line, kind, level },
  onChange,
  onFirst,
  onLast,
}: ParagraphChoicesProps) {
  const levels = kind === "OPERATIVE" ? LEVELS : LEVELS.filter((one) => one !== "UNNUMBERED" && one !== "ANNEX");
  return (
    <fieldset className="read-choices" disabled={!onChange}>
      <label>
        {t("reading.kind")}
        <select value={kind} onChange={({ target }) => onChange?.({ line, kind: target.value as ParagraphKind })}>
          {KINDS.map((one) => (
            <option key={one} value={one}>
              {t(`reading.kind.${one}`)}
            </option>
          ))}
        </select>
      </label>
      <label>
        {t("reading.level")}
        <select value={level} onChange={({ target }) => onChange?.({ line, level: target.value as ParagraphLevel })}>
          {levels.map((one) => (
            <option key={one} value={one}>
              {t(`reading.level.${one}`)}
            </option>
          ))}
        </select>
      </label>
      <button type="button" className="button is-small" onClick={() => onChange?.({ line, isOmitted: true })}>
        {t("reading.omit")}
      </button>
      {onFirst && (
        <button type="button" className="button is-small" onClick={onFirst}>
          {t("reading.first")}
        </button>
      )}
      {onLast && (
        <button type="button" className="button is-small" onClick={onLast}>
          {t("reading.last")}
        </button>
      )}
    </fieldset>
  );
}
