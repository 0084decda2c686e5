import { type FormEvent, useState } from "react";
import { FacilitatorRuleOnContradictionDocument } from "../../../api/generated/facilitator-actions.js";
import { numberOf } from "../../../features/chair/text-query.js";
import type { Amendment, TextDetails } from "../../../features/chair/types.js";
import { useOpening } from "../../../features/chair/use-opening.js";
import { AmendmentWords } from "../../../features/translation/amendment-words.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Dialog, useDialogs } from "../../../parts/forms/dialog.js";
import { FormDialog } from "../../../parts/forms/form-dialog.js";
import { Problem } from "../../../parts/problem.js";
import { Pieces } from "../../../parts/text/pieces.js";
import { Contradictions } from "../amendments/amendment-effects.js";
import { OpenBallotDialog } from "./open-ballot-dialog.js";

interface DecideDialogProps {
  readonly text: TextDetails;
  readonly amendment: Amendment;
  readonly onClose: () => void;
}

type Choice = "LAPSE" | "KEEP_REST" | "VOTE";

/** The dialog in which the chair decides what happens to an amendment that adopted ones contradict. */
export function DecideDialog({ text, amendment, onClose }: DecideDialogProps) {
  const rule = useAction(FacilitatorRuleOnContradictionDocument);
  const openDialog = useDialogs();
  const [choice, setChoice] = useState<Choice>(amendment.suggestion ?? "VOTE");
  const texts = { LAPSE: [], KEEP_REST: amendment.remainingPieces, VOTE: amendment.pieces };
  const choices: readonly Choice[] =
    amendment.remainingPieces.length > 0 ? ["LAPSE", "KEEP_REST", "VOTE"] : ["LAPSE", "VOTE"];
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (choice !== "VOTE") {
      const outcome = await rule.run({ input: { amendmentId: amendment.id, ruling: choice } });
      if (outcome?.kind !== "done") return;
    }
    onClose();
    if (choice !== "LAPSE")
      openDialog((close) => <OpenBallotDialog text={text} amendmentId={amendment.id} onClose={close} />);
  };
  return (
    <Dialog
      title={t("deciding.title", { number: numberOf(amendment) })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={onClose}>
            {t("page.cancel")}
          </button>
          <button type="submit" form="deciding" className="button is-main" disabled={rule.isBusy}>
            {t(choice === "LAPSE" ? "deciding.lapse" : "text.putToVote")}
          </button>
        </>
      }
    >
      <form id="deciding" className="form" onSubmit={(event) => void submit(event)}>
        <Contradictions text={text} amendment={amendment} />
        {amendment.suggestion && <p>{t(`deciding.because.${amendment.suggestion}`)}</p>}
        <fieldset className="decision">
          <legend>{t("deciding.choice")}</legend>
          {choices.map((one) => (
            <div key={one}>
              <label className="radio">
                <input type="radio" name="ruling" checked={choice === one} onChange={() => setChoice(one)} />
                {t(`deciding.${one}`)}
              </label>
              {texts[one].length > 0 && (
                <p dir="auto" lang={text.currentVersion.originalLocale.toLowerCase()}>
                  <Pieces pieces={texts[one]} />
                </p>
              )}
            </div>
          ))}
        </fieldset>
        {choice !== "VOTE" && <p className="small">{t("deciding.final")}</p>}
        <Problem message={rule.problem} />
      </form>
    </Dialog>
  );
}

/** The short question for the usual case: the room has chosen a rival wording. */
export function DropDialog({ text, amendment, onClose }: DecideDialogProps) {
  const rule = useAction(FacilitatorRuleOnContradictionDocument);
  const decide = useOpening()(DecideDialog, { text, amendment });
  const send = () => rule.run({ input: { amendmentId: amendment.id, ruling: "LAPSE" } });
  const title = t("drafting.step.drop", { change: t("steps.amendment", { number: numberOf(amendment) }) });
  return (
    <FormDialog title={title} label={t("deciding.lapse")} action={rule} onSend={send} onClose={onClose}>
      <div className="passage">
        <AmendmentWords amendment={amendment} lang={text.currentVersion.originalLocale.toLowerCase()} />
      </div>
      <p>
        {t("deciding.dropWords")}{" "}
        <button type="button" className="button is-small is-plain" onClick={decide}>
          {t("deciding.otherwise")}
        </button>
      </p>
    </FormDialog>
  );
}
