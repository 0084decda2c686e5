import "./presentation-form.css";
import { useRef, useState } from "react";
import { PresentationRemoveSlidesDocument } from "../../api/generated/presentation-actions.js";
import type { Locale } from "../../api/generated/types.js";
import { SLIDES_TIME_LIMIT } from "../../live/time-limits.js";
import { locale as ownLocale, t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { Confirmation } from "../../parts/forms/confirmation.js";
import { Problem } from "../../parts/problem.js";
import { megabytes } from "./about.js";

const MAX_BYTES = 50 * 1024 * 1024;

interface SlidesFieldProps {
  readonly presentation: {
    readonly id: string;
    readonly slides: readonly { readonly locale: Locale; readonly size: number }[];
  };
  readonly languages: readonly Locale[];
  readonly onStart?: () => void;
  /** Called when an upload has ended, also without success: the response can get lost. */
  readonly onEnd: () => void;
}

/** One PDF file for each language. A file is uploaded as soon as it is chosen, and replaces the earlier one. */
export function SlidesField(props: SlidesFieldProps) {
  const own = props.languages.filter((language) => language === ownLocale());
  const languages = new Set([...own, ...props.languages, ...props.presentation.slides.map(({ locale }) => locale)]);
  return (
    <fieldset className="slides-field">
      <legend>{t("presentation.edit.slides")}</legend>
      {[...languages].map((locale) => (
        <LanguageRow key={locale} {...props} locale={locale} />
      ))}
    </fieldset>
  );
}

function LanguageRow({ presentation, locale, onStart, onEnd }: SlidesFieldProps & { readonly locale: Locale }) {
  const { session } = useApp();
  const chooser = useRef<HTMLInputElement>(null);
  const [problem, setProblem] = useState<string | null>(null);
  const [isSending, setSending] = useState(false);
  const upload = async (file: File): Promise<void> => {
    if (file.size > MAX_BYTES) return setProblem(t("presentation.edit.notPdf"));
    setProblem(null);
    setSending(true);
    onStart?.();
    const response = await session
      .fetch(`/slides/${presentation.id}/${locale.toLowerCase()}`, {
        method: "PUT",
        headers: { "content-type": "application/pdf" },
        body: file,
        signal: AbortSignal.timeout(SLIDES_TIME_LIMIT),
      })
      .catch(() => null);
    setSending(false);
    const isRefused = response && [400, 413].includes(response.status);
    if (!response?.ok) setProblem(t(isRefused ? "presentation.edit.notPdf" : "refusal.UNANSWERED"));
    onEnd();
  };
  const language = enumLabel("language", locale);
  const stored = presentation.slides.find((file) => file.locale === locale);
  const state = stored && t("presentation.edit.uploadedSize", { size: megabytes(stored.size) });
  return (
    <div>
      <p aria-live="polite">
        {language} {!isSending && <span className="small quiet">{state}</span>}
      </p>
      {isSending && <progress aria-label={t("presentation.edit.slides")} />}
      <button
        type="button"
        className="button is-small"
        aria-disabled={isSending}
        onClick={() => isSending || chooser.current!.click()}
      >
        {t(stored ? "presentation.edit.replace" : "presentation.edit.choose")}
        <span className="unseen"> {language}</span>
      </button>
      {stored && !isSending && (
        <RemoveSlides presentationId={presentation.id} locale={locale} language={language} onEnd={onEnd} />
      )}
      <input
        type="file"
        hidden
        ref={chooser}
        accept="application/pdf"
        onChange={({ target }) => {
          const file = target.files?.[0];
          target.value = ""; // so that the same file can be chosen again after it was corrected
          if (file) void upload(file);
        }}
      />
      <Problem message={problem} />
    </div>
  );
}

interface RemoveSlidesProps {
  readonly presentationId: string;
  readonly locale: Locale;
  /** The name of the language. */
  readonly language: string;
  readonly onEnd: () => void;
}

function RemoveSlides({ presentationId, locale, language, onEnd }: RemoveSlidesProps) {
  const remove = useAction(PresentationRemoveSlidesDocument);
  const [isAsking, setAsking] = useState(false);
  if (isAsking)
    return (
      <Confirmation
        label={t("presentation.edit.removeSlides")}
        action={remove}
        onCancel={() => setAsking(false)}
        onConfirm={() => void remove.run({ input: { presentationId, locale } }).then(onEnd)}
      >
        {t("presentation.edit.removeSlidesWords")}
      </Confirmation>
    );
  return (
    <button type="button" className="button is-small is-plain" onClick={() => setAsking(true)}>
      {t("form.remove")} …<span className="unseen"> {language}</span>
    </button>
  );
}
