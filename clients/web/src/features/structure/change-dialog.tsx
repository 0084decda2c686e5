import "./structure.css";
import { type FormEvent, type ReactNode, useEffect, useId, useRef, useState } from "react";
import { t } from "../../messages/messages.js";
import { Dialog } from "../../parts/forms/dialog.js";
import { Problem } from "../../parts/problem.js";
import { useSettled } from "../../parts/forms/step-button.js";
import { type Effect, Effects, effectsOf } from "./effects.js";
import { RefusalContext } from "./field.js";
import { type SendChange, useChange } from "./use-change.js";

interface ChangeDialogProps {
  readonly title: string;
  /** The label of the button that makes the change. */
  readonly label: string;
  /** The label of the button that closes the dialog, where "Cancel" could mean the change itself. */
  readonly closeLabel?: string;
  readonly send: SendChange;
  /** Whether a dry run comes first, and its consequences are shown. Without fields, it starts at once. */
  readonly hasDryRun?: boolean;
  /** What the page knows about the change. It stands before the consequences from the server. */
  readonly effects?: readonly Effect[];
  readonly isGrave?: boolean;
  readonly onDone: () => void;
  readonly onClose: () => void;
  /** The fields. Their values belong to the caller, so that a refusal or "Back" loses nothing. */
  readonly children?: ReactNode;
}

/** A dialog for one change of the structure: its fields, then its consequences, then the change. */
export function ChangeDialog(props: ChangeDialogProps) {
  const { title, label, send, hasDryRun = false, effects = [], isGrave = false, onDone, onClose, children } = props;
  const id = useId();
  const form = useRef<HTMLFormElement>(null);
  const { consequences, refusal, isBusy, run, forget } = useChange(send, form);
  const needsDryRun = hasDryRun && !consequences;
  // The second click of a double click must not confirm what nobody has read.
  const isReady = (useSettled(String(needsDryRun)) || !consequences) && !isBusy;
  const [startsAtOnce] = useState(hasDryRun && !children);
  // eslint-disable-next-line react-hooks/exhaustive-deps -- only when the dialog opens
  useEffect(() => void (startsAtOnce && run(true)), []);
  const submit = async (event: FormEvent): Promise<void> => {
    event.preventDefault();
    if (!isReady || !(await run(needsDryRun))) return;
    onClose();
    onDone();
  };
  const dropReminder = ({ target }: FormEvent): void => {
    if (refusal?.reason === "VALUE_MISSING" && (target as HTMLInputElement).type === "text") forget();
  };
  const goesBack = Boolean(consequences && children);
  const showsEffects = consequences !== null || (!hasDryRun && !children);
  const next = children ? t("change.continue") : refusal ? t("page.tryAgain") : label;
  return (
    <Dialog
      title={title}
      onClose={onClose}
      actions={
        <>
          <button type="button" className="button" onClick={goesBack ? forget : onClose}>
            {goesBack ? t("page.back") : (props.closeLabel ?? t("page.cancel"))}
          </button>
          <button
            type="submit"
            form={id}
            className={`button is-${isGrave ? "grave" : "main"}`}
            aria-disabled={!isReady}
          >
            {needsDryRun ? next : label}
          </button>
        </>
      }
    >
      <form id={id} ref={form} className="change-form" onInput={dropReminder} onSubmit={(event) => void submit(event)}>
        <RefusalContext value={refusal}>{!consequences && children}</RefusalContext>
        {showsEffects && <Effects effects={[...effects, ...(consequences ? effectsOf(consequences) : [])]} />}
        {consequences && !isGrave && <p className="small quiet">{t("change.wayBack")}</p>}
        {startsAtOnce && !consequences && !refusal && <p role="status">{t("change.checking")}</p>}
        {refusal?.field === null && <Problem message={refusal.message} />}
      </form>
    </Dialog>
  );
}
