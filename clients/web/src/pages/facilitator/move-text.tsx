import { isWithGroup } from "../../features/chair/questions.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import type { TextDetails } from "../../features/chair/types.js";
import { t } from "../../messages/messages.js";
import { useDialogs } from "../../parts/dialog.js";
import { MoveTextDialog } from "./text/move-text-dialog.js";

const MOVABLE: readonly string[] = ["DRAFT", "PROPOSED", "UNDER_CONSIDERATION"];

/** The button that moves an undecided text to another agenda item. */
export function MoveText({ text }: { readonly text: TextDetails }) {
  const { roundTable, mayPreside, liveBallotId } = useRoundTable();
  const openDialog = useDialogs();
  const isOver = roundTable.state === "CLOSED" || roundTable.state === "CANCELLED";
  if (!mayPreside || isOver || liveBallotId || text.copyFor || isWithGroup(text) || !MOVABLE.includes(text.state))
    return null;
  return (
    <p>
      <button
        type="button"
        className="button is-small"
        onClick={() => openDialog((close) => <MoveTextDialog id={text.id} onClose={close} />)}
      >
        {t("text.move")}
      </button>
    </p>
  );
}
