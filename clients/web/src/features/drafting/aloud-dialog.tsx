import { useState } from "react";
import { DraftingEnterAmendmentDocument, DraftingWithdrawAmendmentDocument } from "../../api/generated/drafting.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel, useAction } from "../../parts/forms/action.js";
import { Problem } from "../../parts/problem.js";
import { type DraftField, useDraft } from "../../parts/forms/use-draft.js";
import { useHeld } from "../../parts/use-held.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { useSend } from "../../parts/forms/use-send.js";
import { useDelegationField } from "../chair/delegation-field.js";
import { useReportChange } from "../chair/undo.js";
import { useDesk } from "./chair-context.js";
import { numberIn } from "./labels.js";
import type { Passage } from "./outline.js";
import { useFormattedPaste } from "../pasting/use-formatted-paste.js";
import { HyphenNotes } from "../reading/hyphen-notes.js";

const KINDS = ["REPLACE", "DELETE", "ADD", "TITLE"] as const;
type Kind = (typeof KINDS)[number];

interface AloudDialogProps extends Closable {
  readonly paragraphId: string;
  /** Whether it is the chair's own proposal, so that nobody is named. */
  readonly isOfChair: boolean;
  /** The name with which the field for the delegation begins. */
  readonly proposedBy?: string | undefined;
}

/** Enters an amendment that a delegation or the chair has proposed aloud. It stays with its paragraph if the chair goes on. */
export function AloudDialog({ paragraphId, isOfChair, proposedBy, onClose }: AloudDialogProps) {
  const { outline } = useDesk();
  const { id: recommendationId, currentVersion: version } = outline.text;
  const current = outline.passages.find(({ id }) => id === paragraphId);
  const passage = useHeld(current, () => !current)!;
  const enter = useAction(DraftingEnterAmendmentDocument);
  const sendLater = useSend();
  const report = useReportChange();
  const [kind, setKind] = useState<Kind>("REPLACE");
  const first = isOfChair ? t("name.chair") : proposedBy;
  const { field, proposer } = useDelegationField({ onChange: enter.reset, mayBeChair: true, first });
  const wording = version.original.find((one) => one.paragraphId === paragraphId)?.text ?? "";
  const present = { REPLACE: wording, DELETE: wording, ADD: "", TITLE: version.title }[kind];
  const draft = useDraft(`aloud ${kind} ${paragraphId}`, present);
  const [isUnchanged, setUnchanged] = useState(false);
  const isRevised = draft.before !== draft.present;
  const send = async () => {
    const isSame = kind !== "DELETE" && draft.text.trim() === present.trim();
    setUnchanged(isSame);
    if (!proposer || isRevised || isSame) return null;
    const change = changeOf(kind, passage, draft.text.trim());
    const input = { recommendationId, expectedVersion: version.number, ...proposer.input, ...change };
    const outcome = await enter.run({ input: { ...input, idempotencyKey: enter.key() } });
    if (outcome?.kind !== "done") return outcome;
    draft.remove();
    const entered = { input: { amendmentId: outcome.success.amendment.id } };
    report(
      t("isChairsProposal" in proposer.input ? "drafting.chair.entered" : "drafting.aloud.entered", {
        name: proposer.name,
      }),
      () => sendLater(DraftingWithdrawAmendmentDocument, entered),
    );
    return outcome;
  };
  const changed = (): void => {
    enter.reset();
    setUnchanged(false);
  };
  const paste = useFormattedPaste(draft.text, (words) => (draft.write(words), changed()));
  return (
    <FormDialog
      title={t(isOfChair ? "drafting.chair.title" : "drafting.aloud.title")}
      label={t("drafting.aloud.send")}
      action={enter}
      onSend={send}
      onClose={onClose}
    >
      <Kinds kind={kind} onChoose={(one) => (setKind(one), changed())} />
      {isRevised && <Revised draft={draft} />}
      <label>
        {t(`drafting.aloud.field.${kind}`, { number: numberIn(passage) })}
        <textarea
          name={draft.name}
          rows={5}
          dir="auto"
          lang={version.originalLocale.toLowerCase()}
          readOnly={kind === "DELETE"}

          {...paste.props}
        />
      </label>
      {paste.note}
      {(kind === "REPLACE" || kind === "ADD") && <HyphenNotes text={draft.text} before={present} />}
      {version.originalLocale !== locale() && (
        <p className="small">
          {t("drafting.aloud.language", { language: enumLabel("language", version.originalLocale) })}
        </p>
      )}
      {!isOfChair && field}
      <Problem message={isUnchanged ? t("drafting.aloud.unchanged") : null} />
    </FormDialog>
  );
}

function changeOf(kind: Kind, { id, own }: Passage, text: string) {
  if (kind === "TITLE") return { title: text };
  if (kind === "ADD") return { kind, afterParagraphId: id, paragraphKind: own.paragraph!.kind, text };
  return kind === "DELETE" ? { kind, paragraphId: id } : { kind, paragraphId: id, text };
}

/** Buttons instead of radio buttons, so that the dialog opens with the cursor in the wording. */
function Kinds({ kind, onChoose }: { readonly kind: Kind; readonly onChoose: (kind: Kind) => void }) {
  return (
    <div className="aloud-kinds" role="group" aria-label={t("drafting.change")}>
      {KINDS.map((one) => (
        <button
          key={one}
          type="button"
          className="button is-small"
          aria-pressed={one === kind}
          onClick={() => onChoose(one)}
        >
          {t(`drafting.aloud.${one}`)}
        </button>
      ))}
    </div>
  );
}

/** A wording that was typed over an older one would take back what has been agreed since. */
function Revised({ draft }: { readonly draft: DraftField }) {
  return (
    <div className="notice is-warning" role="alert">
      <p>{t("drafting.aloud.revised")}</p>
      <p dir="auto">{draft.present}</p>
      <p className="row-of-buttons">
        <button type="button" className="button is-small" onClick={draft.remove}>
          {t("drafting.aloud.startAgain")}
        </button>
        <button type="button" className="button is-small" onClick={draft.update}>
          {t("drafting.aloud.keep")}
        </button>
      </p>
    </div>
  );
}
