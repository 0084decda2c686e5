import {
  BoardChangeBreakoutDocument,
  BoardCloseBreakoutDocument,
  BoardCloseRankingDocument,
  BoardReportPrioritiesDocument,
} from "../../../api/generated/breakout-board.js";
import { DiscussionFilesDocument } from "../../../api/generated/files.js";
import { locale, t } from "../../../messages/messages.js";
import { useAction } from "../../../parts/forms/action.js";
import { type Closable, FormDialog } from "../../../parts/forms/form-dialog.js";
import { Loading } from "../../../parts/frame/loading.js";
import { useQuery } from "../../../parts/requests/use-query.js";
import { PlainDialog } from "../../chair/plain-dialog.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useReportChange } from "../../chair/undo.js";
import { Downloads } from "../../files/downloads.js";
import { useBoard } from "./board-context.js";
import { expectedAnswers } from "../state/breakout-state.js";
import { Stressed } from "../participation/idea-parts.js";
import { useOpenRanking } from "./use-open-ranking.js";
import { WordingsDialog } from "./wordings-dialog.js";

export function OpenRankingDialog({ onClose }: Closable) {
  const { breakout } = useBoard();
  const { splitItem } = useRoundTable().roundTable;
  const ranking = useOpenRanking();
  const title = t("board.step.askForPriorities");
  return (
    <FormDialog title={title} label={title} action={ranking} onSend={ranking.open} onClose={onClose}>
      {ranking.field}
      <p>{ranking.contents}</p>
      {ranking.warning}
      {breakout.ranking && <p>{t(splitItem ? "board.rank.replacesInSplit" : "board.rank.replaces")}</p>}
    </FormDialog>
  );
}

export function IdeaFilesDialog({ onClose }: Closable) {
  const variables = { id: useBoard().id, locale: locale() };
  const [{ data, error }, retry] = useQuery({
    query: DiscussionFilesDocument,
    variables,
    requestPolicy: "network-only",
  });
  const files = data?.node && "files" in data.node && data.node.files;
  return (
    <PlainDialog title={t("files.offer.BREAKOUT_REPORT")} onClose={onClose}>
      {files ? <Downloads kind="BREAKOUT_REPORT" files={files} /> : <Loading error={error} retry={retry} />}
    </PlainDialog>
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
