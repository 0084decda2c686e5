import { useState } from "react";
import { FacilitatorRemoveTextDocument } from "../../../api/generated/facilitator-actions.js";
import { t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/action.js";
import { Confirmation } from "../../../parts/confirmation.js";
import { useRoundTable } from "../../../features/chair/round-table-context.js";
import { useReportChange } from "../../../features/chair/undo.js";

const REMOVABLE: readonly string[] = ["DRAFT", "PROPOSED", "WITHDRAWN"];

/** Lets the chair remove a text on which no ballot was opened. It works also if the text itself has not loaded. */
export function RemoveText({ id }: { readonly id: string }) {
  const { roundTable, mayPreside, chooseText } = useRoundTable();
  const report = useReportChange();
  const remove = useAction(FacilitatorRemoveTextDocument);
  const [isAsking, setAsking] = useState(false);
  const texts =
    roundTable.agendaItems.find((item) => item.recommendations.some((one) => one.id === id))?.recommendations ?? [];
  const place = texts.findIndex((one) => one.id === id);
  const text = texts[place];
  const isOver = roundTable.state === "CLOSED" || roundTable.state === "CANCELLED";
  if (!mayPreside || isOver || !text || !REMOVABLE.includes(text.state) || text.ballots.length > 0) return null;
  const confirm = async (): Promise<void> => {
    if ((await remove.run({ input: { recommendationId: id } }))?.kind !== "done") return;
    report(t("text.removed"), null);
    // Unwanted texts often come in a row. A proposed one is not chosen, because it would become the text to vote on.
    const next = texts[place + 1] ?? texts[place - 1];
    chooseText(next && (next.state === "DRAFT" || roundTable.state !== "OPEN") ? next.id : null);
  };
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
      onConfirm={() => void confirm()}
    >
      {t("text.removeExplanation")}
    </Confirmation>
  );
}
