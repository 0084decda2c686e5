import "./corrections.css";
import { lazy, type ReactNode } from "react";
import { UndoEditorialCorrectionDocument } from "../../api/generated/corrections.js";
import type { CorrectableFragment, CorrectionFieldsFragment } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useDialogs } from "../../parts/dialog.js";
import { nameOf } from "../../parts/names.js";
import { Problem } from "../../parts/problem.js";
import { numberOf } from "../../parts/text/voting-order.js";
import { useReportChange } from "../chair/undo.js";
import { WithdrawDialog } from "./withdraw-dialog.js";

// They bring the editor and the queries of the chair, which most phones never need.
const ProposerDialog = lazy(() => import("./proposer-dialog.js"));
const WordingDialog = lazy(() => import("./wording-dialog.js"));
const EditorialDialog = lazy(() => import("./editorial-dialog.js"));

interface AmendmentButtonsProps {
  readonly amendment: CorrectableFragment;
  readonly textId: string;
  /** Otherwise the user speaks for the delegation that proposed it. */
  readonly isStaff: boolean;
}

/** The ways back from a slip in an open amendment. */
export function AmendmentButtons({ amendment, textId, isStaff }: AmendmentButtonsProps) {
  const openDialog = useDialogs();
  const { id, state, canBeCorrected, canChangeProposer, kind, proposedBy } = amendment;
  if (state !== "PROPOSED" && state !== "IN_ORDER") return null;
  const change = `${numberOf(amendment)} (${nameOf(proposedBy)})`;
  const button = (label: string, dialog: (close: () => void) => ReactNode) => (
    <button type="button" className="button is-small is-plain" onClick={() => openDialog(dialog)}>
      {label}
    </button>
  );
  return (
    <div className="amendment-buttons" role="group" aria-label={t("corrections.of", { change })}>
      {canBeCorrected &&
        (kind === "ADD" || kind === "REPLACE") &&
        button(t("corrections.correct"), (close) => <WordingDialog id={id} textId={textId} onClose={close} />)}
      {isStaff &&
        canChangeProposer &&
        button(t("corrections.proposer"), (close) => <ProposerDialog id={id} textId={textId} onClose={close} />)}
      {button(t("corrections.withdraw"), (close) => (
        <WithdrawDialog amendment={amendment} isStaff={isStaff} onClose={close} />
      ))}
    </div>
  );
}

interface CorrectButtonProps {
  readonly text: {
    readonly id: string;
    readonly currentVersion: { readonly number: number };
    readonly editorialCorrections: readonly CorrectionFieldsFragment[];
  };
  /** Null for the title. */
  readonly paragraphId: string | null;
  readonly number?: string | null;
}

/** Begins an editorial correction of a paragraph or of the title, and undoes the last one while the text has not changed. */
export function CorrectButton({ text, paragraphId, number }: CorrectButtonProps) {
  const openDialog = useDialogs();
  const undo = useAction(UndoEditorialCorrectionDocument);
  const report = useReportChange();
  const version = text.currentVersion.number;
  const last = text.editorialCorrections.at(-1);
  const undoLast = async (): Promise<void> => {
    const outcome = await undo.run({ input: { recommendationId: text.id, version } });
    if (outcome?.kind === "done") report(t("corrections.undone"), null);
  };
  return (
    <>
      <button
        type="button"
        className="button is-small is-plain"
        aria-label={number ? t("corrections.paragraph", { number }) : undefined}
        onClick={() =>
          openDialog((close) => <EditorialDialog textId={text.id} paragraphId={paragraphId} onClose={close} />)
        }
      >
        {t(paragraphId ? "corrections.correct" : "corrections.title")}
      </button>
      {last?.version === version && last.paragraphId === paragraphId && (
        <button
          type="button"
          className="button is-small is-plain"
          disabled={undo.isBusy}
          onClick={() => void undoLast()}
        >
          {t("corrections.undo")}
        </button>
      )}
      <Problem message={undo.problem} />
    </>
  );
}
