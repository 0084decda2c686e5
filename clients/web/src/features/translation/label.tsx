import "./label.css";
import type { ReactNode } from "react";
import type { Locale } from "../../api/generated/types.js";
import { isRightToLeft, language, t } from "../../messages/messages.js";
import { useIsTranslated } from "./is-translated.js";

/** `unchecked`: by a person, and not yet compared with the original. `waiting`: the reader gets the original, also where nobody translates. */
export type TranslationState = "translated" | "unchecked" | "machine" | "outdated" | "waiting";

interface TranslationLabelProps {
  readonly state: TranslationState;
  /** The language of the original. */
  readonly from: Locale;
  /** Whether the reader has chosen the original instead of the translation. */
  readonly showsOriginal?: boolean;
  /** Changes between the two. Without it, or while the translation is waiting, no button is offered. */
  readonly onToggle?: (() => void) | undefined;
  readonly tabIndex?: number | undefined;
  /** Further actions. A plain `button` gets the look of the label. */
  readonly children?: ReactNode;
}

/** The quiet line under words that were written in another language. Load the messages "translation" with its page. */
export function TranslationLabel(props: TranslationLabelProps) {
  const { state, from, showsOriginal = false, onToggle, tabIndex, children } = props;
  const isWaiting = state === "waiting";
  const isTranslated = useIsTranslated();
  const shown = isWaiting ? (isTranslated ? state : "none") : showsOriginal ? "original" : state;
  return (
    <p className="translation-label" data-state={shown} lang={language()} dir={isRightToLeft() ? "rtl" : "ltr"}>
      {(shown === "waiting" || shown === "outdated") && (
        <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
          <path d="M12 3a9 9 0 1 0 0 18a9 9 0 1 0 0-18M12 7v5l3 2" />
        </svg>
      )}
      {t(`translation.${shown}`, { from: t(`translation.from.${from}`), language: t(`language.${from}`) })}
      {onToggle && !isWaiting && (
        <>
          {" · "}
          <button type="button" tabIndex={tabIndex} onClick={onToggle}>
            {t(showsOriginal ? "translation.seeTranslation" : "translation.seeOriginal")}
          </button>
        </>
      )}
      {children && <> {children}</>}
    </p>
  );
}
