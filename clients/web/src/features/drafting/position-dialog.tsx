import { useState } from "react";
import { DraftingTakePositionDocument } from "../../api/generated/drafting.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/forms/action.js";
import { nameOf } from "../../parts/names.js";
import { type Closable, FormDialog } from "../../parts/forms/form-dialog.js";
import { useSend } from "../../parts/forms/use-send.js";
import { AbsentNotice } from "../chair/absent-notice.js";
import { useDelegationField } from "../chair/delegation-field.js";
import { useReportChange } from "../chair/undo.js";
import { useDesk } from "./chair-context.js";
import { stanceOf } from "./drafting-state.js";
import { headingOf, nameOfChange } from "./labels.js";

const STANCES = ["OPPOSE", "SUPPORT", "NONE"] as const;

interface PositionDialogProps extends Closable {
  readonly paragraphId: string;
  /** The amendment that is chosen at first. */
  readonly firstId: string;
}

/** Notes that a delegation has said that it supports or opposes a change. */
export function PositionDialog({ paragraphId, firstId, onClose }: PositionDialogProps) {
  const changes = useDesk().outline.passages.find(({ id }) => id === paragraphId)?.changes ?? [];
  const take = useAction(DraftingTakePositionDocument);
  const send = useSend();
  const report = useReportChange();
  const { field, delegation } = useDelegationField();
  const [chosenId, choose] = useState(firstId);
  const [stance, setStance] = useState<(typeof STANCES)[number]>("OPPOSE");
  const change = changes.find(({ amendment }) => amendment.id === chosenId);
  const note = async () => {
    if (!delegation || !change) return null;
    const input = { amendmentId: chosenId, wordingHash: change.amendment.wordingHash, onBehalfOfId: delegation.id };
    const before = stanceOf(change.amendment, delegation.id);
    const after = stance === "NONE" ? null : stance;
    const outcome = await take.run({ input: { ...input, stance: after, expectedStance: before } });
    if (outcome?.kind === "done")
      report(t(`drafting.noted.${stance}`, { name: nameOf(delegation), change: nameOfChange(change) }), () =>
        send(DraftingTakePositionDocument, { input: { ...input, stance: before, expectedStance: after } }),
      );
    return outcome;
  };
  return (
    <FormDialog
      title={t("drafting.note.title")}
      label={t("drafting.note.send")}
      action={take}
      onSend={note}
      onClose={onClose}
    >
      {field}
      <AbsentNotice delegation={delegation} />
      <fieldset>
        <legend>{t("drafting.change")}</legend>
        {changes.map((one) => (
          <label key={one.amendment.id} className="radio">
            <input type="radio" name="change" checked={one === change} onChange={() => choose(one.amendment.id)} />
            <span>
              <bdi>{headingOf(one).words}</bdi> <span className="quiet small">{headingOf(one).note}</span>
            </span>
          </label>
        ))}
        {!change && <p className="notice is-warning">{t("drafting.note.settled")}</p>}
      </fieldset>
      <fieldset>
        <legend>{t("drafting.note.stance")}</legend>
        {STANCES.map((one) => (
          <label key={one} className="radio">
            <input type="radio" name="stance" checked={one === stance} onChange={() => setStance(one)} />
            {t(`drafting.stance.${one}`)}
          </label>
        ))}
      </fieldset>
    </FormDialog>
  );
}
