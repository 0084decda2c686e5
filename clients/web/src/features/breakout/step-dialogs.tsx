import { useState } from "react";
import {
  BoardChangeBreakoutDocument,
  BoardCloseBreakoutDocument,
  BoardCloseRankingDocument,
  BoardOpenRankingDocument,
  BoardReportPrioritiesDocument,
} from "../../api/generated/breakout-board.js";
import { t } from "../../messages/messages.js";
import { useAction } from "../../parts/action.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { useReportChange } from "../chair/undo.js";
import { useBoard } from "./board-context.js";
import { expectedAnswers } from "./breakout-state.js";
import { type Closable, FormDialog } from "../../parts/form-dialog.js";
import { Stressed } from "./idea-parts.js";
import { WordingsDialog } from "./wordings-dialog.js";
import { Unreadable } from "../translation/unreadable.js";

const USUAL_PRIORITIES = 3;
const MAX_PRIORITIES = 10;

export function OpenRankingDialog({ onClose }: Closable) {
  const { breakout, groups } = useBoard();
  const open = useAction(BoardOpenRankingDocument);
  const { length } = breakout.topics;
  // If everybody can name every topic, the ranking says nothing. A repeated one keeps its number, so that earlier choices fit.
  const usual = Math.min(breakout.ranking?.priorityCount ?? Math.min(USUAL_PRIORITIES, length - 1), length);
  const [count, setCount] = useState(String(Math.max(1, usual)));
  const ungrouped = groups.get(null)!.length;
  const send = () =>
    open.run({ input: { breakoutId: breakout.id, priorityCount: Number(count), idempotencyKey: open.key() } });
  const title = t("board.step.askForPriorities");
  return (
    <FormDialog title={title} label={title} action={open} onSend={send} onClose={onClose}>
      <label>
        {t("board.rank.howMany")}
        <input
          type="number"
          required
          min={1}
          max={Math.max(1, Math.min(MAX_PRIORITIES, length))}
          value={count}
          onChange={({ target }) => setCount(target.value)}
        />
      </label>
      {ungrouped > 0 && <p className="notice is-warning">{t("board.rank.ungrouped", { count: ungrouped })}</p>}
      <Unreadable subjectIds={breakout.topics.map(({ id }) => id)} />
      {breakout.ranking && <p>{t("board.rank.replaces")}</p>}
      <p className="small quiet">{t("board.rank.noWayBack")}</p>
    </FormDialog>
  );
}

export function CloseRankingDialog({ rankingId, onClose }: Closable & { readonly rankingId: string }) {
  const ranking = useBoard().breakout.ranking!;
  const { seats } = useRoundTable().roundTable;
  const close = useAction(BoardCloseRankingDocument);
  const title = t("board.closeRanking");
  return (
    <FormDialog
      title={title}
      label={title}
      action={close}
      onSend={() => close.run({ input: { rankingId } })}
      onClose={onClose}
    >
      <p>
        <Stressed text={t("breakout.answered", { count: ranking.answerCount, of: expectedAnswers(ranking, seats) })} />
      </p>
      <p>{t("board.rank.closeWords")}</p>
    </FormDialog>
  );
}

export function ReportDialog({ rankingId, onClose }: Closable & { readonly rankingId: string }) {
  const report = useAction(BoardReportPrioritiesDocument);
  const say = useReportChange();
  const send = async () => {
    const outcome = await report.run({ input: { rankingId } });
    if (outcome?.kind === "done") say(t("breakout.result.reported"), null);
    return outcome;
  };
  const title = t("board.step.reportPriorities");
  return (
    <FormDialog title={title} label={t("board.report.send")} action={report} onSend={send} onClose={onClose}>
      <p>{t("board.report.words")}</p>
    </FormDialog>
  );
}

/** Asks before the end of a breakout closes its ranking, which cannot be undone. */
export function EndDialog({ onClose }: Closable) {
  const { breakout } = useBoard();
  const close = useAction(BoardCloseBreakoutDocument);
  const send = () => close.run({ input: { breakoutId: breakout.id } });
  return (
    <FormDialog title={t("board.end")} label={t("board.end")} action={close} onSend={send} onClose={onClose}>
      <p>{t("board.endWords")}</p>
    </FormDialog>
  );
}

export function QuestionDialog({ onClose }: Closable) {
  const { breakout } = useBoard();
  const change = useAction(BoardChangeBreakoutDocument);
  return (
    <WordingsDialog
      title={t("board.changeQuestion")}
      name={`questions of ${breakout.id}`}
      present={breakout.question}
      action={change}
      save={(locale, question) => change.run({ input: { breakoutId: breakout.id, question, locale } })}
      onClose={onClose}
    />
  );
}
