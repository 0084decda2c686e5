import { type ReactNode, useState } from "react";
import { t } from "../../messages/messages.js";
import type { Outcome } from "../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { nameOf } from "../../parts/names.js";
import { AbsentNotice } from "./absent-notice.js";
import { useDelegationField } from "./delegation-field.js";
import { useRoundTable } from "./round-table-context.js";
import { useReportChange } from "./undo.js";

type Sending = (onBehalfOfId: string) => Promise<Outcome<unknown>>;

interface EntryDialogProps extends Closable {
  readonly title: string;
  /** What follows from the entry. */
  readonly words?: string;
  /** What the field of the delegation begins with. */
  readonly first?: string;
  readonly mayBeObserver?: boolean;
  /** What to say about a delegation that is not present. */
  readonly ifAbsent?: "aloud.absent" | "aloud.absent.floor" | "aloud.absent.refused";
  /** Null while nothing is chosen, for example because the options are still loading. */
  readonly enter: Sending | null;
  /** Removes what staff have entered earlier for the delegation. */
  readonly takeBack?: Sending;
  /** For an entry without `takeBack`: what Undo sends. */
  readonly undo?: Sending;
  readonly children?: ReactNode;
}

/** Asks which delegation has said something aloud, and sends it in that delegation's name. */
export function EntryDialog(props: EntryDialogProps) {
  const { title, words, mayBeObserver, ifAbsent = "aloud.absent", enter, takeBack, undo, onClose, children } = props;
  const { seats, roundTable } = useRoundTable();
  const report = useReportChange();
  const [isBusy, setBusy] = useState(false);
  const [problem, setProblem] = useState<string | null>(null);
  // Not the delegation that has the floor, which is seldom the one who raises a nameplate.
  const { field, delegation } = useDelegationField({
    first: props.first ?? "",
    mayBeObserver,
    onChange: () => setProblem(null),
  });
  const isAbsent = delegation && !seats.get(delegation.id)?.isPresent;
  const isOwn = delegation && delegation.id === roundTable.myAdmission.delegation?.id;
  const send = async (sending: Sending | null, done: "aloud.entered" | "aloud.takenBack"): Promise<null> => {
    if (!sending || !delegation || isBusy) return null;
    if (ifAbsent === "aloud.absent.refused" && isAbsent) return null;
    setBusy(true);
    const outcome = await sending(delegation.id);
    setBusy(false);
    setProblem(outcome.kind === "done" ? null : outcome.message);
    if (outcome.kind !== "done") return null;
    report(t(done, { name: nameOf(delegation) }), undo ? () => undo(delegation.id) : null);
    onClose();
    return null;
  };
  return (
    <FormDialog
      title={title}
      label={t("aloud.enter")}
      action={{ isBusy, problem }}
      onSend={() => send(enter, "aloud.entered")}
      onClose={onClose}
    >
      {field}
      {children}
      <AbsentNotice delegation={delegation} words={ifAbsent} />
      {words && <p>{words}</p>}
      <p className="small quiet">{t(isOwn ? "aloud.own" : "aloud.words")}</p>
      {takeBack && (
        <p>
          <button
            type="button"
            className="button is-small"
            disabled={!delegation}
            onClick={() => void send(takeBack, "aloud.takenBack")}
          >
            {t("aloud.takeBack")}
          </button>
        </p>
      )}
    </FormDialog>
  );
}
