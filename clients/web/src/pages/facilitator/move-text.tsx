import { lazy } from "react";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import type { OtherStep, TextDetails } from "../../features/chair/types.js";
import { t, withMessages } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";

const MoveTextDialog = lazy(() => withMessages("planning", import("./move-text-dialog.js")));

const MOVABLE: readonly string[] = ["DRAFT", "PROPOSED", "UNDER_CONSIDERATION"];

/** The step that moves an undecided text to another agenda item. */
export function useMoveStep(text: TextDetails | null): OtherStep {
  const { roundTable, mayPreside, liveBallotId } = useRoundTable();
  const openDialog = useDialogs();
  const isOver = roundTable.state === "CLOSED" || roundTable.state === "CANCELLED";
  return [
    mayPreside && !isOver && !liveBallotId && text !== null && !text.copyFor && MOVABLE.includes(text.state),
    t("text.move"),
    () => openDialog((close) => <MoveTextDialog id={text!.id} onClose={close} />),
  ];
}

export function MoveText({ text }: { readonly text: TextDetails }) {
  const [isPossible, label, run] = useMoveStep(text);
  if (!isPossible) return null;
  return (
    <p>
      <button type="button" className="button is-small" onClick={() => void run()}>
        {label}
      </button>
    </p>
  );
}
