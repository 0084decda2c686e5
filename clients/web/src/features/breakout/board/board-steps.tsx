import { use, useState } from "react";
import { BoardCloseRankingDocument } from "../../../api/generated/breakout-board.js";
import { PrivateDraftsDocument } from "../../../api/generated/private-drafts.js";
import { t } from "../../../messages/messages.js";
import { Problem } from "../../../parts/problem.js";
import { Select } from "../../../parts/forms/select.js";
import { shortTitleOf, textTitleOn } from "../../../parts/round-table/topic-title.js";
import { usePolledQuery } from "../../../parts/requests/use-polled-query.js";
import { NextButton } from "../../chair/next-button.js";
import { useProgress } from "../../chair/progress.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useAct } from "../../chair/use-act.js";
import { openingWith } from "../../chair/use-opening.js";
import { useNewDraft } from "../../writing/use-new-draft.js";
import { BoardContext, useBoard, useBoardDialogs } from "./board-context.js";
import { expectedAnswers, type Topic } from "../state/breakout-state.js";
import { CloseRankingDialog, ReportDialog } from "./step-dialogs.js";
import { useOpenRanking } from "./use-open-ranking.js";

export function WaitForIdeasStep() {
  const note = useBoard().breakout.ideas.size > 0 && <p className="quiet">{t("board.rank.needsTwo")}</p>;
  return <NextButton label={t("board.step.waitForIdeas")} note={note} />;
}

export function AskForPrioritiesStep() {
  const { count, field, contents, warning, open, problem } = useOpenRanking();
  const { showStage } = useProgress();
  const isListed = useRoundTable().place.stage === "priorities";
  const note = problem ? (
    <Problem message={problem} />
  ) : (
    <>
      <p className="quiet">
        {contents}{" "}
        {!isListed && (
          <button type="button" className="button is-plain is-small" onClick={() => showStage("priorities")}>
            {t("board.rank.see")}
          </button>
        )}
      </p>
      {warning}
    </>
  );
  return (
    <NextButton
      label={t("board.step.askForPriorities")}
      summary={t("board.rank.choices", { count })}
      note={note}
      onPress={open}
    >
      {field}
    </NextButton>
  );
}

/** Asks first if somebody has not answered. */
export function CloseRankingStep() {
  const ranking = useBoard().breakout.ranking!;
  const { seats } = useRoundTable().roundTable;
  const { act } = useAct();
  const input = { rankingId: ranking.id };
  const ask = openingWith(useBoardDialogs())(CloseRankingDialog, input);
  const isComplete = ranking.answerCount > 0 && ranking.answerCount >= expectedAnswers(ranking, seats);
  return (
    <NextButton
      label={t("board.closeRanking")}
      onPress={isComplete ? () => act(BoardCloseRankingDocument, { input }) : ask}
    />
  );
}

export function ReportPrioritiesStep() {
  const ask = openingWith(useBoardDialogs())(ReportDialog, { rankingId: useBoard().breakout.ranking!.id });
  return <NextButton label={t("action.sendPriorities")} onPress={ask} />;
}

/** Begins a chair's text on the first priority, or on the topic that the chair chooses. */
export function WriteTextStep() {
  const { roundTable, item } = useRoundTable();
  // If the rapporteur begins the draft, the next step is to open it.
  usePolledQuery(PrivateDraftsDocument, { id: roundTable.id }, 5);
  const { ranking, topics: all = [] } = use(BoardContext)?.breakout ?? {};
  const { begin, problem } = useNewDraft();
  const result = ranking?.result ?? [];
  const first = result.filter(({ rank, count }) => rank === 1 && count > 0);
  const rankOf = ({ id }: Topic): number => result.find(({ topic }) => topic.id === id)?.rank ?? all.length + 1;
  const topics = all.toSorted((a, b) => rankOf(a) - rankOf(b));
  const [topicId = first[0]?.topic.id ?? "", choose] = useState<string>();
  const topic = topics.find(({ id }) => id === topicId);
  const title = topic ? shortTitleOf(topic) : item!.title;
  const options = [
    ...topics.map((other) => ({ value: other.id, label: shortTitleOf(other) })),
    { value: "", label: t("writing.noTopic") },
  ];
  return (
    <NextButton
      label={t("steps.writeText")}
      summary={topics.length > 0 ? t("steps.writeOn", { title }) : undefined}
      note={problem ? <Problem message={problem} /> : first.length > 1 && <p>{t("board.sharedRank")}</p>}
      onPress={() => begin(item!.id, textTitleOn(topic, item!), topic?.id ?? null)}
    >
      <label>
        {t("writing.fromTopic")}
        <Select value={topic?.id ?? ""} options={options} onChoose={choose} />
      </label>
    </NextButton>
  );
}
