import { useState } from "react";
import { FacilitatorRemoveTextDocument } from "../../api/generated/facilitator-actions.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { Confirmation } from "../../parts/confirmation.js";
import { useRoundTable } from "./round-table-context.js";

const REMOVABLE: readonly string[] = ["DRAFT", "PROPOSED", "WITHDRAWN"];

/** Lets the chair remove a text on which no ballot was opened. It works also if the text itself has not loaded. */
export function RemoveText({ id }: { readonly id: string }) {
  const { roundTable, mayPreside } = useRoundTable();
  const remove = useAction(FacilitatorRemoveTextDocument);
  const [isAsking, setAsking] = useState(false);
  const text = roundTable.agendaItems.flatMap(({ recommendations }) => recommendations).find((one) => one.id === id);
  const isOver = roundTable.state === "CLOSED" || roundTable.state === "CANCELLED";
  if (!mayPreside || isOver || !text || !REMOVABLE.includes(text.state) || text.ballots.length > 0) return null;
  if (!isAsking)
    return (
      <p>
        <button type="button" className="button is-small" onClick={() => setAsking(true)}>
          {t("text.remove")}
        </button>
      </p>
    );
  return (
    <Confirmation
      label={t("text.removeForGood")}
      action={remove}
      onCancel={() => setAsking(false)}
      onConfirm={() => void remove.run({ input: { recommendationId: id } })}
    >
      {t("text.removeExplanation")}
    </Confirmation>
  );
}
