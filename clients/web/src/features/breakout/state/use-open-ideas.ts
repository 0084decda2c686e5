import { BoardCloseBreakoutDocument, BoardOpenBreakoutDocument } from "../../../api/generated/breakout-board.js";
import { DraftingEndFocusDocument } from "../../../api/generated/drafting.js";
import { FacilitatorFocusParagraphDocument } from "../../../api/generated/facilitator-actions.js";
import { FacilitatorOpenParagraphsDocument } from "../../../api/generated/facilitator.js";
import type { OpenBreakoutInput } from "../../../api/generated/types.js";
import { queryServer } from "../../../live/repeated-queries.js";
import { t } from "../../../messages/messages.js";
import { useApp } from "../../../parts/app-context.js";
import { focusedText } from "../../../parts/text/focus.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { currentItem } from "../../chair/shown.js";
import { useAct } from "../../chair/use-act.js";

type Question = Pick<OpenBreakoutInput, "question" | "locale" | "hidesNames">;

/** Returns a function that asks the room for ideas on the item under discussion, with Undo. It resolves to the breakout's id. */
export function useOpenIdeas(): (question: Question) => Promise<string | undefined> {
  const { roundTable, goTo } = useRoundTable();
  const { urql } = useApp().api;
  const { act, send, report } = useAct();
  return async (question) => {
    const opened = await act(BoardOpenBreakoutDocument, {
      input: { agendaItemId: currentItem(roundTable)!.id, ...question },
    });
    if (!opened) return undefined;
    const breakoutId = opened.breakout.id;
    // A text on the screens would cover the question.
    const covering = focusedText(roundTable);
    const before = covering && (await queryServer(urql, FacilitatorOpenParagraphsDocument, { id: covering.id }));
    const paragraphId = before?.data?.recommendation?.agendaItem.roundTable.focus?.paragraphId ?? null;
    if (covering) await send(DraftingEndFocusDocument, { input: { roundTableId: roundTable.id } });
    goTo({});
    report(t("board.asked"), async () => {
      if (covering)
        await send(FacilitatorFocusParagraphDocument, { input: { recommendationId: covering.id, paragraphId } });
      return send(BoardCloseBreakoutDocument, { input: { breakoutId } });
    });
    return breakoutId;
  };
}
