import { type ReactNode, useState } from "react";
import { BoardOpenBreakoutDocument, BoardOpenRankingDocument } from "../../../api/generated/breakout-board.js";
import { DraftingEndFocusDocument } from "../../../api/generated/drafting.js";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { type Outcome, useAction } from "../../../parts/forms/action.js";
import { Select } from "../../../parts/forms/select.js";
import { focusedText } from "../../../parts/text/focus.js";
import { useSend } from "../../../parts/forms/use-send.js";
import { type DraftField, useDraft } from "../../../parts/forms/use-draft.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { Unreadable } from "../../translation/unreadable.js";
import { useBoard } from "./board-context.js";
import type { Idea } from "../state/breakout-state.js";
import { ideasToRank } from "./ideas-to-rank.js";

const USUAL_PRIORITIES = 3;
const MAX_PRIORITIES = 10;

interface NewRanking {
  /** How many topics each delegation may name. */
  readonly count: number;
  readonly field: ReactNode;
  /** What will be ranked, in one sentence. */
  readonly contents: string;
  readonly warning: ReactNode;
  readonly open: () => Promise<Outcome<unknown> | null>;
  readonly isBusy: boolean;
  readonly problem: string | null;
}

/** Asks the room for its priorities, also after the chair has stopped taking ideas. */
export function useOpenRanking(): NewRanking {
  const { breakout, item } = useBoard();
  const { roundTable, goTo } = useRoundTable();
  const opening = useAction(BoardOpenRankingDocument);
  const send = useSend();
  const { included, leftOut, choice } = useRankedIdeas();
  const ids = [...breakout.topics, ...included].map(({ id }) => id);
  const { length } = ids;
  const most = Math.min(MAX_PRIORITIES, length);
  // If everybody can name every topic, the ranking says nothing. A repeated one keeps its number, so that earlier choices fit.
  const [wanted = breakout.ranking?.priorityCount ?? Math.min(USUAL_PRIORITIES, length - 1), choose] =
    useState<number>();
  const count = Math.max(1, Math.min(wanted, most));
  const open: NewRanking["open"] = async () => {
    if (!breakout.isOpen) await send(BoardOpenBreakoutDocument, { input: { agendaItemId: item.id } });
    const input = { breakoutId: breakout.id, priorityCount: count, includesIdeas: included.length > 0 };
    const outcome = await opening.run({ input: { ...input, idempotencyKey: opening.key() } });
    if (outcome?.kind !== "done") return outcome;
    choice.remove();
    // A text on the screens would cover the ranking.
    if (focusedText(roundTable)) await send(DraftingEndFocusDocument, { input: { roundTableId: roundTable.id } });
    goTo({});
    return outcome;
  };
  const options = Array.from({ length: most }, (_, index) => ({ value: `${index + 1}`, label: `${index + 1}` }));
  const field = (
    <>
      <label>
        {t("board.rank.howMany")}
        <Select value={String(count)} options={options} onChoose={(value) => choose(Number(value))} />
      </label>
      {breakout.topics.length >= 2 && included.length + leftOut.length > 0 && (
        <label className="radio">
          <input
            type="checkbox"
            checked={choice.text === "yes"}
            onChange={({ target }) => choice.write(target.checked ? "yes" : "no")}
          />
          {t("board.rank.includesIdeas")}
        </label>
      )}
    </>
  );
  const contents = contentsOf(breakout.topics.length, included.length, leftOut.length);
  const warning = <Unreadable subjectIds={ids.toSorted()} />;
  return { count, field, contents, warning, open, isBusy: opening.isBusy, problem: opening.problem };
}

interface RankedIdeas {
  /** The ideas that the next ranking makes topics of. */
  readonly included: readonly Idea[];
  readonly leftOut: readonly Idea[];
  /** Whether the chair wants ideas to be ranked: "yes" or "no". */
  readonly choice: DraftField;
}

/** A repeated ranking asks about the same topics, unless the chair wants the next ideas too. */
export function useRankedIdeas(): RankedIdeas {
  const { breakout } = useBoard();
  const choice = useDraft(`ranks ideas of ${breakout.id}`, breakout.ranking ? "no" : "yes");
  const { chosen, leftOut } = ideasToRank(breakout);
  if (choice.text === "yes" || breakout.topics.length < 2) return { included: chosen, leftOut, choice };
  return { included: [], leftOut: [...chosen, ...leftOut], choice };
}

function contentsOf(topicCount: number, ideaCount: number, leftOutCount: number): string {
  const ideas =
    leftOutCount > 0
      ? t("board.rank.bestIdeas", { count: ideaCount, of: ideaCount + leftOutCount })
      : t("breakout.ideaCount", { count: ideaCount });
  const parts = [
    ...(topicCount > 0 ? [t("board.rank.topics", { count: topicCount })] : []),
    ...(ideaCount > 0 ? [ideas] : []),
  ];
  const sentence = t("board.rank.contents", { parts: list(parts) });
  return ideaCount === 0 && leftOutCount > 0
    ? `${sentence} ${t("board.rank.ungrouped", { count: leftOutCount })}`
    : sentence;
}
