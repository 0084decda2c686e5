import { useId, useState } from "react";
import { locale, t } from "../../messages/messages.js";
import { LimitedInput, LimitedTextarea } from "../../parts/forms/limited-field.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { Difference, RevisedMeanwhile } from "../../parts/text/revised-meanwhile.js";
import type { Text } from "../delegation/text-query.js";
import type { Locale } from "../../api/generated/types.js";
import { draftNameOf, headingOf, KINDS, type Part, wordingBefore } from "./parts.js";
import { typedLanguage } from "../../parts/text/typed-language.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";
import { HyphenNotes } from "../reading/hyphen-notes.js";
import { OtherLanguage } from "./own-language-form.js";

interface AmendmentPartProps {
  readonly text: Text;
  readonly part: Part;
  readonly onWrite: () => void;
  readonly onKind: (kind: Part["kind"]) => void;
  /** Called when the part has gone to the translation desk instead. */
  readonly onSent: (proposalId: string) => void;
  /** Null for the only part. */
  readonly onRemove: (() => void) | null;
}

export function AmendmentPart({ text, part, onWrite, onKind, onSent, onRemove }: AmendmentPartProps) {
  const { kind, paragraphId } = part;
  const version = text.currentVersion;
  const isTitle = paragraphId === text.id;
  const paragraph = version.paragraphs.find((one) => one.paragraphId === paragraphId);
  const before = wordingBefore(text, part);
  const draft = useDraft(draftNameOf(part), before);
  const id = useId();
  const lang = version.originalLocale.toLowerCase();
  const write = (value: string): void => {
    draft.write(value);
    onWrite();
  };
  const paste = useFormattedPaste(draft.text, write);
  const field = { id, name: draft.name, dir: "auto", lang, ...paste.props } as const;
  const translation = version.originalLocale !== locale() && kind !== "ADD" && paragraph?.text;
  return (
    <section className="stack amendment-part" aria-labelledby={`${id}-heading`}>
      <h2 id={`${id}-heading`}>{headingOf(text, part)}</h2>
      {!isTitle && !paragraph && (
        <p className="notice is-warning" role="alert">
          {t("delegate.propose.gone")}
        </p>
      )}
      {translation && (
        <p className="small quiet words" dir="auto">
          {translation}
        </p>
      )}
      <RevisedMeanwhile field={draft} lang={lang} />
      <h3>{t("delegate.propose.preview")}</h3>
      <p className="passage" dir="auto" lang={lang}>
        <Difference before={before} after={kind === "DELETE" ? "" : draft.text} />
      </p>
      {kind !== "DELETE" && <label htmlFor={id}>{t("delegate.propose.wording")}</label>}
      {isTitle && <LimitedInput {...field} limit={300} />}
      {!isTitle && kind !== "DELETE" && <LimitedTextarea {...field} rows={5} limit={300_000} />}
      {kind !== "DELETE" && paste.note}
      {kind !== "DELETE" && <OtherWords text={text} part={part} draft={draft} onSent={onSent} />}
      {!isTitle && kind !== "DELETE" && <HyphenNotes text={draft.text} before={before} />}
      {!isTitle && <p className="small quiet">{t(`delegate.propose.hint.${kind}`)}</p>}
      <div className="pair">
        {KINDS.filter((one) => one !== kind && !isTitle).map((one) => (
          <button key={one} type="button" className="button is-plain" onClick={() => onKind(one)}>
            {t(`delegate.propose.to.${one}`)}
          </button>
        ))}
      </div>
      {onRemove && (
        <button type="button" className="button is-plain is-small" onClick={onRemove}>
          {t("delegate.propose.remove")}
        </button>
      )}
    </section>
  );
}

/** Arabic in a text with Latin letters, or the reverse, is no wrong guess. So `showRevision()` then stops the form. */
function OtherWords({
  text,
  part,
  draft,
  onSent,
}: Pick<AmendmentPartProps, "text" | "part" | "onSent"> & { readonly draft: DraftField }) {
  const [kept, keep] = useState<Locale | null>(null);
  const { originalLocale, languages } = text.currentVersion;
  const typed = typedLanguage(draft.before, draft.text, originalLocale);
  if (typed === originalLocale || typed === kept || !languages.some((one) => one.locale === typed)) return null;
  return (
    <div
      onFocus={({ target, currentTarget }) => target === currentTarget && target.scrollIntoView({ block: "center" })}
      role="status"
      tabIndex={-1}
      data-revised={[typed, originalLocale].includes("AR") || undefined}
    >
      <OtherLanguage text={text} part={part} draft={draft} typed={typed} onKeep={() => keep(typed)} onSent={onSent} />
    </div>
  );
}
