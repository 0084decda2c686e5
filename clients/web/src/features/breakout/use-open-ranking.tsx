import { type ReactNode, useState } from "react";
import { BoardOpenBreakoutDocument, BoardOpenRankingDocument } from "../../api/generated/breakout-board.js";
import { DraftingEndFocusDocument } from "../../api/generated/drafting.js";
import { t } from "../../messages/messages.js";
import { type Outcome, useAction } from "../../parts/action.js";
import { Select } from "../../parts/select.js";
import { focusedText } from "../../parts/text/focus.js";
import { useSend } from "../../parts/use-send.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { Unreadable } from "../translation/unreadable.js";
import { useBoard } from "./board-context.js";

const USUAL_PRIORITIES = 3;
const MAX_PRIORITIES = 10;

interface NewRanking {
  /** How many topics each delegation may name. */
  readonly count: number;
  readonly field: ReactNode;
  readonly warnings: ReactNode;
  readonly open: () => Promise<Outcome<unknown> | null>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

/** Asks the room for its priorities, also after the chair has stopped taking ideas. */
export function useOpenRanking(): NewRanking {
  const { breakout, groups, item } = useBoard();
  const { roundTable, goTo } = useRoundTable();
  const opening = useAction(BoardOpenRankingDocument);
  const send = useSend();
  const { length } = breakout.topics;
  const most = Math.min(MAX_PRIORITIES, length);
  // If everybody can name every topic, the ranking says nothing. A repeated one keeps its number, so that earlier choices fit.
  const [wanted = breakout.ranking?.priorityCount ?? Math.min(USUAL_PRIORITIES, length - 1), choose] =
    useState<number>();
  const count = Math.max(1, Math.min(wanted, most));
  const ungrouped = groups.get(null)!.length;
  const open: NewRanking["open"] = async () => {
    if (!breakout.isOpen) await send(BoardOpenBreakoutDocument, { input: { agendaItemId: item.id } });
    const outcome = await opening.run({
      input: { breakoutId: breakout.id, priorityCount: count, idempotencyKey: opening.key() },
    });
    if (outcome?.kind !== "done") return outcome;
    // A text on the screens would cover the ranking.
    if (focusedText(roundTable)) await send(DraftingEndFocusDocument, { input: { roundTableId: roundTable.id } });
    goTo({});
    return outcome;
  };
  const options = Array.from({ length: most }, (_, index) => ({ value: `${index + 1}`, label: `${index + 1}` }));
  const field = (
    <label>
      {t("board.rank.howMany")}
      <Select value={String(count)} options={options} onChoose={(value) => choose(Number(value))} />
    </label>
  );
  const warnings = (
    <>
      {ungrouped > 0 && <p className="notice is-warning">{t("board.rank.ungrouped", { count: ungrouped })}</p>}
      <Unreadable subjectIds={breakout.topics.map(({ id }) => id)} />
    </>
  );
  return { count, field, warnings, open, isBusy: opening.isBusy, problem: opening.problem };
}
