import { type FormEvent, type ReactNode, useId } from "react";
import { SendProposalDocument } from "../../api/generated/proposals.js";
import type { Locale } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { Icon } from "../../parts/icon.js";
import { LimitedInput, LimitedTextarea } from "../../parts/forms/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { Difference } from "../../parts/text/revised-meanwhile.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import type { Text } from "../delegation/text-query.js";
import { draftNameOf, headingOf, type Part, targetOf, wordingBefore } from "./parts.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";
import { useIsTranslated } from "../translation/is-translated.js";

interface OwnLanguageFormProps {
  readonly text: Text;
  /** A replacement or a new paragraph. */
  readonly part: Part;
  readonly warning: ReactNode;
  readonly onKind: (kind: Part["kind"]) => void;
  readonly onOriginal: () => void;
  /** Called with the id of the proposal, or null if none was sent. */
  readonly onClose: (proposalId: string | null) => void;
}

/** Proposes one change in the language of the page, starting from the translation. The desk words it. */
export function OwnLanguageForm({ text, part, warning, onKind, onOriginal, onClose }: OwnLanguageFormProps) {
  const { kind, paragraphId } = part;
  const { originalLocale, paragraphs } = text.currentVersion;
  const isTitle = paragraphId === text.id;
  const paragraph = paragraphs.find((one) => one.paragraphId === paragraphId);
  const start = translationOf(text, part);
  const draft = useDraft(`${draftNameOf(part)} ${locale()}`, start.text);
  const { send, isBusy, problem } = useProposal(text, part, draft, onClose);
  const id = useId();
  const isTranslated = useIsTranslated();
  const language = t(`language.${originalLocale}`);
  const paste = useFormattedPaste(draft.text, draft.write);
  const field = { id, name: draft.name, ...paste.props, ...writtenIn(locale()) };
  const isUnchanged = ["", draft.before.trim()].includes(draft.text.trim());
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    void send(locale());
  };
  return (
    <form className="stack amendment-form" onSubmit={submit}>
      <button type="button" className="button is-plain is-small" onClick={() => onClose(null)}>
        <Icon name="back" /> <span dir="auto">{text.title}</span>
      </button>
      <h2>{headingOf(text, part)}</h2>
      <p className="small">
        {t(isTranslated ? "proposals.form.how" : "proposals.form.how.byChair", { language })}{" "}
        <button type="button" className="button is-small" onClick={onOriginal}>
          {t("proposals.form.inOriginal", { language })}
        </button>
      </p>
      {!isTitle && !paragraph && (
        <p className="notice is-warning" role="alert">
          {t("delegate.propose.gone")}
        </p>
      )}
      {kind === "REPLACE" && !start.isCurrent && (
        <div className="notice stack">
          <p>{t(start.text === "" ? "proposals.form.untranslated" : "proposals.form.outdated")}</p>
          <p {...writtenIn(originalLocale)}>{wordingBefore(text, part)}</p>
        </div>
      )}
      {draft.before !== "" && (
        <p className="passage" {...writtenIn(locale())}>
          <Difference before={draft.before} after={draft.text} />
        </p>
      )}
      <label htmlFor={id}>{t("delegate.propose.wording")}</label>
      {isTitle ? <LimitedInput {...field} limit={300} /> : <LimitedTextarea {...field} rows={5} limit={10_000} />}
      {paste.note}
      <div className="pair">
        {(isTitle ? [] : (["DELETE", kind === "ADD" ? "REPLACE" : "ADD"] as const)).map((one) => (
          <button key={one} type="button" className="button is-plain" onClick={() => onKind(one)}>
            {t(`delegate.propose.to.${one}`)}
          </button>
        ))}
      </div>
      <div className="slip">
        {warning}
        {draft.key !== "" && <p className="small quiet">{t("delegate.propose.private")}</p>}
        <Problem message={problem} />
        <button type="submit" className="button is-main is-wide is-tall" disabled={isBusy || isUnchanged}>
          {t("delegate.propose.send")}
        </button>
      </div>
    </form>
  );
}

interface OtherLanguageProps {
  readonly text: Text;
  readonly part: Part;
  /** The field in the language of the text. */
  readonly draft: DraftField;
  /** The language of the words that were typed into it. */
  readonly typed: Locale;
  readonly onKeep: () => void;
  readonly onSent: (proposalId: string) => void;
}

/** Offers to send words through the desk that are not in the language of their field. */
export function OtherLanguage({ text, part, draft, typed, onKeep, onSent }: OtherLanguageProps) {
  const { send, isBusy, problem } = useProposal(text, part, draft, onSent);
  const values = { typed: t(`language.${typed}`), language: t(`language.${text.currentVersion.originalLocale}`) };
  return (
    <div className="notice is-warning stack">
      <p>{t("proposals.other", values)}</p>
      <Problem message={problem} />
      <p className="row-of-buttons">
        <button
          type="button"
          className="button is-small"
          // Otherwise the desk would get words that lack a change of the paragraph, without knowing it.
          disabled={isBusy || draft.before !== draft.present}
          onClick={() => void send(typed)}
        >
          {t("proposals.other.send")}
        </button>
        <button type="button" className="button is-small is-plain" onClick={onKeep}>
          {t("proposals.other.keep")}
        </button>
      </p>
    </div>
  );
}

/** The desk gets the words from which the user began, so it sees what they have changed, whatever was agreed since. */
function useProposal(text: Text, part: Part, draft: DraftField, onSent: (proposalId: string) => void) {
  const { run, isBusy, problem } = useAction(SendProposalDocument);
  const send = async (typed: Locale): Promise<void> => {
    const input = {
      recommendationId: text.id,
      expectedVersion: text.currentVersion.number,
      ...targetOf(text, part),
      locale: typed,
      text: draft.text,
      startText: draft.before || null,
      idempotencyKey: draft.key,
    };
    const outcome = await run({ input });
    if (outcome?.kind !== "done") return;
    draft.remove();
    onSent(outcome.success.proposal.id);
  };
  return { send, isBusy, problem };
}

/** Returns the newest translation of what a part replaces; its text is empty if there is none. */
function translationOf({ id, title, currentVersion: version }: Text, { kind, paragraphId }: Part) {
  if (kind === "ADD") return { text: "", isCurrent: true };
  const own = version.languages.find((one) => one.locale === locale());
  const isIt = (one: { readonly paragraphId: string }): boolean => one.paragraphId === paragraphId;
  const outdated =
    paragraphId === id
      ? own?.outdatedTitle
      : [...(own?.outdated ?? []), ...(own?.keptAfterCorrection ?? [])].find(isIt);
  if (outdated) return { text: outdated.text, isCurrent: false };
  const current = paragraphId === id ? title !== version.title && title : version.paragraphs.find(isIt)?.text;
  return { text: current || "", isCurrent: Boolean(current) };
}
