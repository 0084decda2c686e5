import { useEffect, useId, useRef } from "react";
import type { Locale } from "../../../api/generated/types.js";
import { language, t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import { Icon } from "../../../parts/icon.js";
import { LimitedTextarea } from "../../../parts/forms/limited-field.js";
import { Pieces } from "../../../parts/text/pieces.js";
import { OtherTranslation } from "./other-translation.js";
import { directionOf, type Row, TITLE } from "./translation.js";
import { useFormattedPaste } from "../../../features/pasting/use-formatted-paste.js";

interface TranslationRowProps {
  readonly row: Row;
  /** The language from which somebody translates, the one of the original, and the one of the translation. */
  readonly from: Locale;
  readonly original: Locale;
  readonly to: Locale;
  readonly isOpen: boolean;
  /** Whether the field gets the focus when it opens: after a choice of the user, but not by itself. */
  readonly takesFocus: boolean;
  /** Null if the translation can no longer be changed. */
  readonly onOpen: (() => void) | null;
  readonly onType: (text: string) => void;
  readonly onNext: () => void;
  /** Called with the translation to keep, after somebody else has filed another one. */
  readonly onChoose: (text: string) => void;
}

/** The title or a paragraph, beside its translation. */
export function TranslationRow({ row, from, original, to, isOpen, onOpen, ...field }: TranslationRowProps) {
  const shown = row.changes ? original : from;
  return (
    <li
      className="both"
      data-title={row.key === TITLE || undefined}
      data-level={row.level ?? undefined}
      data-open={isOpen || undefined}
    >
      <p lang={shown.toLowerCase()} dir={directionOf(shown)}>
        <Label text={row.sourceLabel} />
        {row.changes ? <Pieces pieces={row.changes} /> : row.source}
      </p>
      {isOpen ? <Field row={row} to={to} {...field} /> : <Translated row={row} to={to} onOpen={onOpen} />}
      <span className="both-done">{row.isDone && !isOpen && <Icon name="check" />}</span>
    </li>
  );
}

type FieldProps = Pick<TranslationRowProps, "row" | "to" | "takesFocus" | "onType" | "onNext" | "onChoose">;

function Field({ row, to, takesFocus, onType, onNext, onChoose }: FieldProps) {
  const field = useRef<HTMLTextAreaElement>(null);
  const hint = useId();
  useEffect(() => {
    if (takesFocus) field.current?.focus();
  }, [takesFocus]);
  const paste = useFormattedPaste(row.translation, onType);
  return (
    <div>
      {row.label && (
        <p lang={to.toLowerCase()} dir={directionOf(to)}>
          <Label text={row.label} />
        </p>
      )}
      <LimitedTextarea
        fieldRef={field}
        lang={to.toLowerCase()}
        dir={directionOf(to)}
        rows={row.key === TITLE ? 1 : Math.min(30, Math.max(2, Math.ceil(row.source.length / 50)))}
        limit={row.key === TITLE ? 300 : 300_000}
        aria-label={t("translate.field", { paragraph: labelOf(row), language: enumLabel("language", to) })}
        aria-describedby={row.changes ? hint : undefined}

        {...paste.props}
      />
      {paste.note}
      {row.changes && (
        <p className="small quiet" id={hint}>
          {t("translate.compare")}
        </p>
      )}
      {row.other === null ? (
        <button type="button" className="button is-main" onClick={onNext}>
          {t("translate.next")}
        </button>
      ) : (
        <OtherTranslation
          text={row.other}
          to={to}
          onUse={() => onChoose(row.other!)}
          onKeep={() => onChoose(row.translation)}
        />
      )}
    </div>
  );
}

function Translated({ row, to, onOpen }: Pick<TranslationRowProps, "row" | "to" | "onOpen">) {
  const text = row.translation ? (
    <>
      <Label text={row.label} />
      {row.translation}
    </>
  ) : (
    <span className="quiet" lang={language()} dir="auto">
      {t("translate.none")}
    </span>
  );
  const attributes = { lang: to.toLowerCase(), dir: directionOf(to) } as const;
  if (!onOpen) return <p {...attributes}>{text}</p>;
  return (
    <button type="button" className="both-open" {...attributes} onClick={onOpen}>
      {text}
    </button>
  );
}

function Label({ text }: { readonly text: string | null }) {
  return text && <b className="both-label">{text} </b>;
}

/** Names a row, such as "paragraph 2". */
export function labelOf({ key, number, level, isPreambular, sourceLabel }: Row): string {
  if (number) return t("translate.paragraph", { number });
  if (key === TITLE) return t("translate.title");
  if (level === "ANNEX") return sourceLabel!;
  if (level === "HEADING") return t("translate.heading", { number: sourceLabel! });
  return t(isPreambular ? "translate.preamble" : "translate.unnumbered");
}
