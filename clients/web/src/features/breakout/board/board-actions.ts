import { use } from "react";
import {
  BoardChangeBreakoutDocument,
  BoardCloseBreakoutDocument,
  BoardOpenBreakoutDocument,
} from "../../../api/generated/breakout-board.js";
import { FacilitatorShowPriorityTableDocument } from "../../../api/generated/facilitator-actions.js";
import { t } from "../../../messages/messages.js";
import { nameOf } from "../../../parts/names.js";
import { action, type ChairAction, unless, useNeeds } from "../../chair/actions.js";
import { useProgress } from "../../chair/progress.js";
import { useRoundTable } from "../../chair/round-table-context.js";
import { useAct } from "../../chair/use-act.js";
import { openingWith } from "../../chair/use-opening.js";
import { BoardContext, useBoardDialogs } from "./board-context.js";
import { boardSituation } from "./board-situation.js";
import { TimerDialog } from "./board-timer.js";
import type { Topic } from "../state/breakout-state.js";
import { AddIdeasDialog, NewTopicDialog } from "./grouping-dialogs.js";
import { AloudDialog, TakePartDialog } from "./idea-dialogs.js";
import { EndDialog, IdeaFilesDialog, OpenRankingDialog, QuestionDialog, ReportDialog } from "./step-dialogs.js";
import { DeleteDialog, MergeDialog, RenameDialog } from "./topic-dialogs.js";
import { useOpenIdeas } from "../state/use-open-ideas.js";
import { useShowing } from "./use-showing.js";

/** What can be done with the question and its ideas. */
export function useQuestionActions(): ChairAction[] {
  const board = use(BoardContext);
  const { delegation } = useRoundTable().roundTable.myAdmission;
  const { showStage } = useProgress();
  const needs = useNeeds();
  const { act, send, report } = useAct();
  const opening = openingWith(useBoardDialogs());
  const openIdeas = useOpenIdeas();
  const { id: breakoutId = "", isOpen, hidesNames, ideas, ranking } = board?.breakout ?? {};
  const asked = needs.notOver ?? unless(board, "notAsked");
  const taking = asked ?? unless(isOpen, "ideasStopped");
  const stop = async (): Promise<void> => {
    if (await act(BoardCloseBreakoutDocument, { input: { breakoutId } }))
      report(t("board.ended"), () => send(BoardOpenBreakoutDocument, { input: { agendaItemId: board!.item.id } }));
  };
  const name = delegation?.kind === "MEMBER" && nameOf(delegation);
  return [
    action("newTopic", asked, () => (showStage("ideas"), opening(NewTopicDialog, {})())),
    action("ideaAloud", taking, opening(AloudDialog, {})),
    ...(name ? [action("takePart", taking, opening(TakePartDialog, { name }), { name })] : []),
    action("changeQuestion", needs.chair ?? taking, opening(QuestionDialog, {})),
    action(hidesNames ? "showNames" : "hideNames", needs.chair ?? taking ?? unless(!ideas?.size, "hasIdeas"), () =>
      act(BoardChangeBreakoutDocument, { input: { breakoutId, hidesNames: !hidesNames } }),
    ),
    action("setTimer", needs.chair ?? taking ?? needs.item, opening(TimerDialog, {})),
    board && !isOpen
      ? action("resumeIdeas", needs.chair ?? needs.free ?? needs.item, () => openIdeas({}))
      : action("stopIdeas", needs.chair ?? taking, ranking?.isOpen ? opening(EndDialog, {}) : stop),
    action("downloadIdeas", unless(ideas?.size, "noIdeas"), opening(IdeaFilesDialog, {})),
  ];
}

/** What can be done with the ranking. A lone round table has nothing to send or to compare. */
export function usePriorityActions(): ChairAction[] {
  const breakout = use(BoardContext)?.breakout;
  const ranking = breakout?.ranking;
  const { roundTable, item, goTo } = useRoundTable();
  const needs = useNeeds();
  const { act } = useAct();
  const opening = openingWith(useBoardDialogs());
  const whileOpen = useQuestionActions().filter(
    ({ name }) => ranking?.isOpen && (name === "takePart" || name === "setTimer"),
  );
  const leads = needs.chair ?? needs.free ?? needs.item;
  const closed = unless(!ranking?.isOpen, "rankingOpen");
  const unsent = closed ?? unless(ranking?.canBeReported && !ranking.isReported, "nothingToSend");
  const isShown = !item?.showsPriorityTable;
  const toggleTable = async (): Promise<void> => {
    if (await act(FacilitatorShowPriorityTableDocument, { input: { agendaItemId: item!.id, isShown } })) goTo({});
  };
  const hasRegions = roundTable.kind === "PLENARY" && roundTable.conference.regions.length > 0;
  return [
    action(
      ranking ? "rankAgain" : "rank",
      leads ?? closed ?? unless(breakout && boardSituation(breakout).choiceCount >= 2, "fewChoices"),
      opening(OpenRankingDialog, {}),
    ),
    ...whileOpen,
    ...(roundTable.kind === "REGIONAL"
      ? [
          action(
            "sendPriorities",
            needs.chair ?? needs.noSplit ?? unsent,
            opening(ReportDialog, { rankingId: ranking?.id ?? "" }),
          ),
        ]
      : []),
    ...(hasRegions || !isShown ? [action(isShown ? "showRegions" : "hideRegions", leads, toggleTable)] : []),
  ];
}

/** Returns a function that gives what can be done with a topic. */
export function useTopicActions(): (topic: Topic | undefined) => ChairAction[] {
  const board = use(BoardContext);
  const needs = useNeeds();
  const { choiceFor } = useShowing();
  const opening = openingWith(useBoardDialogs());
  return (topic) => {
    const lack = needs.notOver ?? unless(topic, "noTopic");
    const props = { topic: topic! };
    const isShown = topic && board!.breakout.shown?.id === topic.id;
    return [
      action("addIdeas", lack ?? unless(board!.groups.get(null)!.length, "allGrouped"), opening(AddIdeasDialog, props)),
      action("renameTopic", lack, opening(RenameDialog, props)),
      action("mergeTopic", lack ?? unless(board!.breakout.topics.length > 1, "fewTopics"), opening(MergeDialog, props)),
      action(
        "splitTopic",
        lack ?? unless(board!.groups.get(topic!.id)!.length > 1, "fewIdeas"),
        opening(NewTopicDialog, { from: topic! }),
      ),
      action(
        isShown ? "hide" : "show",
        lack ?? needs.chair ?? needs.item ?? unless(board!.mayLead, "ideasStopped"),
        () => choiceFor({ kind: "TOPIC", id: topic!.id }).run(),
      ),
      action("deleteTopic", lack, opening(DeleteDialog, props)),
    ];
  };
}
