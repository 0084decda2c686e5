import { BoardCloseBreakoutDocument, BoardOpenBreakoutDocument } from "../../api/generated/breakout-board.js";
import { DraftingEndFocusDocument } from "../../api/generated/drafting.js";
import { FacilitatorFocusParagraphDocument } from "../../api/generated/facilitator-actions.js";
import type { OpenBreakoutInput } from "../../api/generated/types.js";
import { t } from "../../messages/messages.js";
import { focusedText } from "../../parts/text/focus.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { currentItem } from "../chair/shown.js";
import { useAct } from "../chair/use-act.js";

type Question = Pick<OpenBreakoutInput, "question" | "locale" | "hidesNames">;

/** Returns a function that asks the room for ideas on the item under discussion, with Undo. It resolves to the breakout's id. */
export function useOpenIdeas(): (question: Question) => Promise<string | undefined> {
  const { roundTable, goTo } = useRoundTable();
  const { act, send, report } = useAct();
  return async (question) => {
    const opened = await act(BoardOpenBreakoutDocument, {
      input: { agendaItemId: currentItem(roundTable)!.id, ...question },
    });
    if (!opened) return undefined;
    const breakoutId = opened.breakout.id;
    // A text on the screens would cover the question.
    const covering = focusedText(roundTable);
    if (covering) await send(DraftingEndFocusDocument, { input: { roundTableId: roundTable.id } });
    goTo({});
    report(t("board.asked"), async () => {
      if (covering) await send(FacilitatorFocusParagraphDocument, { input: { recommendationId: covering.id } });
      return send(BoardCloseBreakoutDocument, { input: { breakoutId } });
    });
    return breakoutId;
  };
}
