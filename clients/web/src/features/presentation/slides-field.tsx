import { useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { SLIDES_TIME_LIMIT } from "../../live/time-limits.js";
import { t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/action.js";
import { useApp } from "../../parts/app-context.js";
import { Problem } from "../../parts/problem.js";

const MAX_BYTES = 50 * 1024 * 1024;

interface SlidesFieldProps {
  readonly presentation: { readonly id: string; readonly slides: readonly { readonly locale: Locale }[] };
  readonly languages: readonly Locale[];
  readonly onUploaded: () => void;
}

/** One PDF file for each language. A file is uploaded as soon as it is chosen, and replaces the earlier one. */
export function SlidesField({ presentation: { id, slides }, languages, onUploaded }: SlidesFieldProps) {
  const { session } = useApp();
  const [problem, setProblem] = useState<string | null>(null);
  const [sending, setSending] = useState<readonly Locale[]>([]);
  const upload = async (locale: Locale, file: File | undefined): Promise<void> => {
    if (!file) return;
    if (file.size > MAX_BYTES) return setProblem(t("presentation.edit.notPdf"));
    setProblem(null);
    setSending((earlier) => [...earlier, locale]);
    const headers = { "content-type": "application/pdf" };
    const response = await session
      .fetch(`/slides/${id}/${locale.toLowerCase()}`, {
        method: "PUT",
        headers,
        body: file,
        signal: AbortSignal.timeout(SLIDES_TIME_LIMIT),
      })
      .catch(() => null);
    setSending((earlier) => earlier.filter((one) => one !== locale));
    if (response?.ok) onUploaded();
    else
      setProblem(
        t(response && [400, 413].includes(response.status) ? "presentation.edit.notPdf" : "refusal.UNANSWERED"),
      );
  };
  return (
    <fieldset className="stack">
      <legend>{t("presentation.edit.slides")}</legend>
      {languages.map((locale) => (
        <label key={locale}>
          {enumLabel("language", locale)}
          {slides.some((one) => one.locale === locale) && <> · ✓ {t("presentation.edit.uploaded")}</>}
          <input
            type="file"
            accept="application/pdf"
            onChange={({ target }) => void upload(locale, target.files?.[0])}
          />
          {sending.includes(locale) && <progress aria-label={t("presentation.edit.slides")} />}
        </label>
      ))}
      <Problem message={problem} />
    </fieldset>
  );
}
