import { type FormEvent, useId, useState } from "react";
import { DelegateProposeAmendmentDocument } from "../../api/generated/delegate.js";
import type { AmendmentKind } from "../../api/generated/types.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/action.js";
import { Icon } from "../../parts/icon.js";
import { LimitedTextarea } from "../../parts/limited-field.js";
import { Problem } from "../../parts/problem.js";
import { useDraft } from "../../parts/use-draft.js";
import { Difference, RevisedMeanwhile, showRevision } from "./revised-meanwhile.js";
import type { Text } from "./types.js";

interface AmendmentFormProps {
  readonly text: Text;
  readonly paragraphId: string;
  /** Called with the id of the amendment, or null if none was proposed. */
  readonly onClose: (amendmentId: string | null) => void;
}

/** Proposes to change or delete a paragraph, or to add one after it. It marks the words that change. */
export default function AmendmentForm({ text, paragraphId, onClose }: AmendmentFormProps) {
  const { currentVersion: version, id, title } = text;
  const [kind, setKind] = useState<AmendmentKind>("REPLACE");
  const paragraph = version.paragraphs.find((one) => one.paragraphId === paragraphId);
  const original = version.original.find((one) => one.paragraphId === paragraphId)?.text ?? "";
  const before = kind === "ADD" ? "" : original;
  const draft = useDraft(`amendment ${kind} ${paragraphId}`, before);
  const wording = kind === "DELETE" ? "" : draft.text;
  const propose = useAction(DelegateProposeAmendmentDocument);
  const field = useId();
  const lang = version.originalLocale.toLowerCase();
  const submit = async (event: FormEvent<HTMLFormElement>): Promise<void> => {
    event.preventDefault();
    if (showRevision(event.currentTarget)) return;
    const outcome = await propose.run({
      input: {
        recommendationId: id,
        // If the page does not show the newest version yet, the server refuses the amendment.
        expectedVersion: version.number,
        kind,
        ...(kind === "ADD"
          ? { afterParagraphId: paragraphId, paragraphKind: paragraph?.kind ?? "OPERATIVE" }
          : { paragraphId }),
        ...(kind === "DELETE" ? {} : { text: wording.trim() }),
        idempotencyKey: draft.key || propose.key(),
      },
    });
    if (outcome?.kind !== "done") return;
    draft.remove();
    onClose(outcome.success.amendment.id);
  };
  const change = (next: AmendmentKind): void => {
    setKind(next);
    propose.reset();
  };
  return (
    <form className="stack amendment-form" onSubmit={(event) => void submit(event)}>
      <button type="button" className="button is-plain is-small" onClick={() => onClose(null)}>
        <Icon name="back" /> <span dir="auto">{title}</span>
      </button>
      <h2>
        {paragraph?.number
          ? t(`delegate.propose.${kind}.at` as "delegate.propose.REPLACE.at", { number: paragraph.number })
          : t(`delegate.propose.${kind}` as "delegate.propose.REPLACE")}
      </h2>
      {version.originalLocale !== locale() && (
        <Original language={version.originalLocale} translation={kind === "ADD" ? null : (paragraph?.text ?? null)} />
      )}
      <RevisedMeanwhile field={draft} lang={lang} />
      <h3>{t("delegate.propose.preview")}</h3>
      <p className="passage" dir="auto" lang={lang}>
        <Difference before={before} after={wording} />
      </p>
      {kind !== "DELETE" && (
        <>
          <label htmlFor={field}>{t("delegate.propose.wording")}</label>
          <LimitedTextarea
            id={field}
            name={draft.name}
            rows={5}
            limit={300_000}
            dir="auto"
            lang={lang}
            value={wording}
            onChange={({ target }) => draft.write(target.value)}
          />
        </>
      )}
      <OtherKinds kind={kind} onChange={change} />
      <div className="slip">
        {draft.key !== "" && <p className="small quiet">{t("delegate.propose.private")}</p>}
        <Problem message={propose.problem} />
        <button
          type="submit"
          className="button is-main is-wide is-tall"
          disabled={propose.isBusy || wording.trim() === before.trim()}
        >
          {t("delegate.propose.send")}
        </button>
      </div>
    </form>
  );
}

interface OriginalProps {
  readonly language: string;
  /** The paragraph in the language of the page; null if it has no translation. */
  readonly translation: string | null;
}

/** Explains why the paragraph is in another language than the page. */
function Original({ language, translation }: OriginalProps) {
  return (
    <div className="stack small">
      <p>{t("delegate.propose.language", { language: enumLabel("language", language) })}</p>
      {translation && (
        <p className="quiet" dir="auto">
          {translation}
        </p>
      )}
    </div>
  );
}

interface OtherKindsProps {
  readonly kind: AmendmentKind;
  readonly onChange: (kind: AmendmentKind) => void;
}

function OtherKinds({ kind, onChange }: OtherKindsProps) {
  return (
    <div className="pair">
      {(["REPLACE", "DELETE", "ADD"] as const)
        .filter((one) => one !== kind)
        .map((one) => (
          <button key={one} type="button" className="button is-plain" onClick={() => onChange(one)}>
            {t(`delegate.propose.to.${one}`)}
          </button>
        ))}
    </div>
  );
}
