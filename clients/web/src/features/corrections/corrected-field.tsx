import { useState } from "react";
import type { Locale } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { LimitedTextarea } from "../../parts/forms/limited-field.js";
import { Difference, RevisedMeanwhile } from "../../parts/text/revised-meanwhile.js";
import { typedLanguage } from "../../parts/text/typed-language.js";
import type { DraftField } from "../../parts/forms/use-draft.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";
import { HyphenNotes } from "../reading/hyphen-notes.js";

interface CorrectedFieldProps {
  /** The number of the paragraph, if it has one. */
  readonly number: string | null | undefined;
  readonly draft: DraftField;
  readonly lang: string;
  readonly isTitle: boolean;
  readonly onWrite: () => void;
}

/** The words that are being corrected, and below them what differs. */
export function CorrectedField({ number, draft, lang, isTitle, onWrite }: CorrectedFieldProps) {
  const paste = useFormattedPaste(draft.text, (words) => (draft.write(words), onWrite()));
  return (
    <>
      <RevisedMeanwhile field={draft} lang={lang} />
      <label className="corrected-field">
        {t(`corrections.field.${isTitle ? "title" : number ? "numbered" : "paragraph"}`, { number: number ?? "" })}
        <LimitedTextarea
          name={draft.name}
          rows={isTitle ? 2 : 5}
          dir="auto"
          lang={lang}
          limit={isTitle ? 300 : 300_000}

          {...paste.props}
        />
      </label>
      {paste.note}
      <OtherLanguage draft={draft} original={lang.toUpperCase() as Locale} />
      {!isTitle && <HyphenNotes text={draft.text} before={draft.present} />}
      {draft.text !== draft.present && (
        <p className="passage" dir="auto" lang={lang}>
          <Difference before={draft.present} after={draft.text} isShort />
        </p>
      )}
    </>
  );
}

/** A correction changes the original. Arabic among Latin letters, or the reverse, is no wrong guess, so it stops the form. */
function OtherLanguage({ draft, original }: { readonly draft: DraftField; readonly original: Locale }) {
  const [kept, keep] = useState<Locale | null>(null);
  const typed = typedLanguage(draft.present, draft.text, original);
  if (typed === original || typed === kept) return null;
  return (
    <div
      className="notice is-warning"
      role="status"
      tabIndex={-1}
      data-revised={[typed, original].includes("AR") || undefined}
    >
      <p>{t("corrections.otherLanguage", { typed: t(`language.${typed}`), original: t(`language.${original}`) })}</p>
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={() => keep(typed)}>
          {t("corrections.keepWords")}
        </button>
      </p>
    </div>
  );
}

/** Leads the user to a change by others, or a warning, that they have not confirmed yet. Returns false if the open dialog shows none. */
export function showRevisionInDialog(): boolean {
  const notice = document.querySelector<HTMLElement>("dialog[open] [data-revised]");
  notice?.focus();
  return notice !== null;
}
