import { BoardCloseBreakoutDocument, BoardOpenBreakoutDocument } from "../../api/generated/breakout-board.js";
import { DraftingEndFocusDocument } from "../../api/generated/drafting.js";
import {
  FacilitatorFocusParagraphDocument,
  FacilitatorShowPriorityTableDocument,
} from "../../api/generated/facilitator-actions.js";
import { FacilitatorOpenParagraphsDocument } from "../../api/generated/facilitator.js";
import { queryServer } from "../../live/repeated-queries.js";
import type { Outcome } from "../../parts/forms/action.js";
import { useApp } from "../../parts/app-context.js";
import { focusedText } from "../../parts/text/focus.js";
import { useProgress } from "./progress.js";
import { useRoundTable } from "./round-table-context.js";
import { currentItem } from "./shown.js";
import { useAct } from "./use-act.js";

/** Returns a function that puts a text on all screens, `at` a paragraph or at its first open one. It resolves to its Undo, or to null. */
export function useDiscuss(): (
  recommendationId: string,
  at?: string,
) => Promise<(() => Promise<Outcome<unknown>>) | null> {
  const { urql } = useApp().api;
  const { roundTable } = useRoundTable();
  const { breakout } = useProgress().situation;
  const { act, send } = useAct();
  return async (recommendationId, at) => {
    const item = currentItem(roundTable)!;
    const { data } = await queryServer(urql, FacilitatorOpenParagraphsDocument, { id: recommendationId });
    const text = data?.recommendation;
    const before = focusedText(roundTable) && text?.agendaItem.roundTable.focus;
    const first = text?.currentVersion.paragraphs.find(
      ({ paragraphId }) => !text.agreedParagraphIds.includes(paragraphId),
    );
    const input = { recommendationId, paragraphId: at ?? first?.paragraphId ?? null };
    if (!(await act(FacilitatorFocusParagraphDocument, { input }))) return null;
    // The end of a breakout would close an open ranking for good.
    const endsIdeas = typeof breakout === "object" && breakout.isOpen && !breakout.ranking?.isOpen;
    if (endsIdeas) await send(BoardCloseBreakoutDocument, { input: { breakoutId: item.breakout!.id } });
    const showTable = (isShown: boolean): Promise<unknown> =>
      send(FacilitatorShowPriorityTableDocument, { input: { agendaItemId: item.id, isShown } });
    if (item.showsPriorityTable) await showTable(false);
    return async () => {
      if (item.showsPriorityTable) await showTable(true);
      if (endsIdeas) await send(BoardOpenBreakoutDocument, { input: { agendaItemId: item.id } });
      if (!before) return send(DraftingEndFocusDocument, { input: { roundTableId: roundTable.id } });
      return send(FacilitatorFocusParagraphDocument, {
        input: { recommendationId: before.recommendationId, paragraphId: before.paragraphId },
      });
    };
  };
}
