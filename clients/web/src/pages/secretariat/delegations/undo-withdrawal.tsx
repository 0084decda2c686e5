import { useState } from "react";
import { SecretariatAddDelegateDocument } from "../../../api/generated/secretariat.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { Problem } from "../../../parts/problem.js";
import type { Delegation } from "../parts/types.js";

interface UndoWithdrawalProps {
  readonly member: Delegation["delegates"][number];
  readonly delegationId: string;
  readonly onChanged: () => void;
}

/** Puts the same person back with the same function. Their badge works again. */
export function UndoWithdrawal({ member, delegationId, onChanged }: UndoWithdrawalProps) {
  const add = useAction(SecretariatAddDelegateDocument);
  const [isBack, setBack] = useState(false);
  const { id: participationId, displayName: name } = member.participation;
  const undo = async (): Promise<void> => {
    const input = { delegationId, participationId, function: member.function, idempotencyKey: add.key() };
    if ((await add.run({ input }))?.kind === "done") setBack(true);
    onChanged();
  };
  return (
    <>
      <p className="row-of-buttons" role="status">
        <span>{t(isBack ? "people.back" : "people.takenOut", { name })}</span>
        {!isBack && (
          <button type="button" className="button is-small" disabled={add.isBusy} onClick={() => void undo()}>
            {t("page.undo")}
          </button>
        )}
      </p>
      <Problem message={add.problem} />
    </>
  );
}
