import { useId } from "react";
import { locale, t } from "../../messages/messages.js";
import { LimitedInput, LimitedTextarea } from "../../parts/limited-field.js";
import { useDraft } from "../../parts/use-draft.js";
import { Difference, RevisedMeanwhile } from "../../parts/text/revised-meanwhile.js";
import type { Text } from "../delegation/text-query.js";
import { HyphenNotes } from "../reading/lazy-hyphen-notes.js";

const KINDS = ["REPLACE", "DELETE", "ADD"] as const;

/** One change of an amendment that is being written. */
export interface Part {
  /** The paragraph that it changes or follows, or the id of the text for its title. */
  readonly paragraphId: string;
  readonly kind: (typeof KINDS)[number];
}

interface AmendmentPartProps {
  readonly text: Text;
  readonly part: Part;
  readonly onWrite: () => void;
  readonly onKind: (kind: Part["kind"]) => void;
  /** Null for the only part. */
  readonly onRemove: (() => void) | null;
}

export function AmendmentPart({ text, part, onWrite, onKind, onRemove }: AmendmentPartProps) {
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
  const field = { id, name: draft.name, dir: "auto", lang, value: draft.text } as const;
  const translation = version.originalLocale !== locale() && kind !== "ADD" && paragraph?.text;
  return (
    <section className="stack amendment-part" aria-labelledby={`${id}-heading`}>
      <h2 id={`${id}-heading`}>{isTitle ? t("delegate.propose.title") : headingOf(kind, paragraph?.number)}</h2>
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
      {isTitle && <LimitedInput {...field} limit={300} onChange={({ target }) => write(target.value)} />}
      {!isTitle && kind !== "DELETE" && (
        <LimitedTextarea {...field} rows={5} limit={300_000} onChange={({ target }) => write(target.value)} />
      )}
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

export const draftNameOf = ({ kind, paragraphId }: Part): string => `amendment ${kind} ${paragraphId}`;

/** Returns the words that a part changes, in the original language. */
export function wordingBefore({ id, currentVersion }: Text, { kind, paragraphId }: Part): string {
  if (paragraphId === id) return currentVersion.title;
  return kind === "ADD" ? "" : (currentVersion.original.find((one) => one.paragraphId === paragraphId)?.text ?? "");
}

function headingOf(kind: Part["kind"], number: string | null | undefined): string {
  return number ? t(`delegate.propose.${kind}.at`, { number }) : t(`delegate.propose.${kind}`);
}
