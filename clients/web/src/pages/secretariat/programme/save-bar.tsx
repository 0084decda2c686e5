import { useState } from "react";
import type { ChangeProgrammeMutation, ChangeProgrammeMutationVariables } from "../../../api/generated/types.js";
import { locale, t } from "../../../messages/messages.js";
import { useTimes } from "../../../parts/app-context.js";
import type { Action } from "../../../parts/forms/action.js";
import { Dialog } from "../../../parts/forms/dialog.js";
import { Problem } from "../../../parts/problem.js";
import { ChangesBar } from "../../../features/planning/changes-bar.js";
import { type Clash, clashSentence } from "./clash-sentence.js";
import { type Plan, type RebasedChange, toInput } from "./programme-changes.js";

interface SaveBarProps {
  readonly plan: Plan;
  readonly changes: readonly RebasedChange[];
  readonly action: Action<ChangeProgrammeMutation, ChangeProgrammeMutationVariables>;
  readonly isSaved: boolean;
  readonly onDiscard: () => void;
  readonly onSaved: () => void;
  /** Called before the changes are sent to be saved. */
  readonly onSend: () => void;
  /** Called after a failure: others can have changed the programme, or the response was lost. */
  readonly onFailed: () => void;
}

/** Saves all changes in one step. Before that, a dry run finds the clashes. */
export function SaveBar({ plan, changes, action, isSaved, onDiscard, onSaved, onSend, onFailed }: SaveBarProps) {
  const [clashes, setClashes] = useState<readonly Clash[]>([]);
  const send = async (dryRun: boolean, acceptClashes: boolean): Promise<readonly Clash[] | null> => {
    if (!dryRun) onSend();
    const input = {
      conferenceId: plan.id,
      expectedVersion: plan.programmeVersion!,
      dryRun,
      acceptClashes,
      sittings: changes.map(toInput),
    };
    const outcome = await action.run({ input, locale: locale() });
    if (outcome?.kind === "done") return outcome.success.clashes;
    onFailed();
    return null;
  };
  const save = async (acceptClashes: boolean): Promise<void> => {
    const found = acceptClashes ? [] : await send(true, false);
    setClashes(found ?? []);
    if (found?.length === 0 && (await send(false, acceptClashes))) onSaved();
  };
  if (changes.length === 0)
    return isSaved ? (
      <p className="notice is-good plan-saved" role="status">
        {t("plan.saved")}
      </p>
    ) : null;
  return (
    <ChangesBar
      words={t("plan.count", { count: changes.length })}
      problem={action.problem}
      isBusy={action.isBusy}
      label={t("plan.save")}
      onDiscard={onDiscard}
      onSave={() => void save(false)}
    >
      {clashes.length > 0 && (
        <ClashDialog clashes={clashes} onClose={() => setClashes([])} onAccept={() => void save(true)} />
      )}
    </ChangesBar>
  );
}

interface ClashDialogProps {
  readonly clashes: readonly Clash[];
  readonly onAccept: () => void;
  readonly onClose: () => void;
}

/** The clashes in words. Two sittings in one room cannot be accepted; people who are expected at both can decide. */
function ClashDialog({ clashes, onAccept, onClose }: ClashDialogProps) {
  const times = useTimes();
  const [isAccepted, setAccepted] = useState(false);
  const [mustAccept, setMustAccept] = useState(false);
  const canAccept = clashes.every(({ canBeAccepted }) => canBeAccepted);
  return (
    <Dialog
      title={t("plan.clashes", { count: clashes.length })}
      onClose={onClose}
      actions={
        <>
          <button type="button" className={canAccept ? "button" : "button is-main"} onClick={onClose}>
            {t("plan.back")}
          </button>
          {canAccept && (
            <button
              type="button"
              className="button is-main"
              onClick={() => (isAccepted ? onAccept() : setMustAccept(true))}
            >
              {t("plan.save")}
            </button>
          )}
        </>
      }
    >
      <ul className="plan-clashes">
        {clashes.map((clash) => {
          const sentence = clashSentence(clash, times);
          return <li key={sentence}>{sentence}</li>;
        })}
      </ul>
      {canAccept ? (
        <label className="tick">
          <input type="checkbox" checked={isAccepted} onChange={({ target }) => setAccepted(target.checked)} />
          <span>{t("plan.accept")}</span>
        </label>
      ) : (
        <p>{t("plan.mustMove")}</p>
      )}
      <Problem message={mustAccept && !isAccepted ? t("plan.mustAccept") : null} />
    </Dialog>
  );
}
