import { use } from "react";
import {
  usePriorityActions,
  useQuestionActions,
  useTopicActions,
} from "../../features/breakout/board/board-actions.js";
import { BoardContext } from "../../features/breakout/board/board-context.js";
import { useTimerActions } from "../../features/breakout/board/board-timer.js";
import { usePrioritiesAloud } from "../../features/breakout/board/priorities-aloud.js";
import { action, type ChairAction, unless, useNeeds } from "../../features/chair/actions.js";
import { usePanel } from "../../features/chair/panel-context.js";
import { useProgress } from "../../features/chair/progress.js";
import { isAdopted } from "../../features/chair/questions.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { lastBallotOnWhole } from "../../features/chair/stage.js";
import { useOpening } from "../../features/chair/use-opening.js";
import { DeskContext } from "../../features/drafting/chair-context.js";
import { numberIn } from "../../features/drafting/labels.js";
import { useAnswerAloud } from "../../features/straw-poll/answer-aloud.js";
import { t } from "../../messages/messages.js";
import { openAmendments } from "../../parts/text/voting-order.js";
import { shortTitleOf } from "../../parts/round-table/topic-title.js";
import { useBallot } from "./ballot/ballot-panel.js";
import { useObjectionAloud, useReservationAloud } from "./ballot/consensus-aloud.js";
import { useVoteActions } from "./ballot/vote-actions.js";
import { useItemActions, useMeetingActions, useOwnActions, usePauseActions } from "./meeting/meeting-actions.js";
import { useCorrectAttendance } from "./people/correct-attendance.js";
import { useFloorAloud } from "./people/floor-aloud.js";
import { usePeopleActions, useSeatActions } from "./people/people-actions.js";
import { useShowsWall } from "./regions/use-shows-wall.js";
import { ShortcutsDialog } from "./shortcuts.js";
import { useChangeActions } from "./text/change-actions.js";
import { nameOfAmendment } from "./text/change-details.js";
import { paragraphOf, useParagraphActions } from "./text/paragraph-actions.js";
import { useTextActions, useTextListActions } from "./text/text-actions.js";

export interface ActionGroup {
  /** What the actions concern. */
  readonly home: string;
  readonly actions: readonly ChairAction[];
}

/** Returns the actions of all menus. Those on a paragraph or a change concern what is on the screens, or next to the vote. */
export function useAllActions(): ActionGroup[] {
  const topics = use(BoardContext)?.breakout.topics ?? [];
  const focus = use(DeskContext)?.outline.focus;
  const { shownText, ballot } = useProgress();
  const lastBallot = useBallot(ballot?.id ?? (shownText && lastBallotOnWhole(shownText)?.id) ?? null);
  const [ofTopic, ofParagraph, ofChange] = [useTopicActions(), useParagraphActions(), useChangeActions()];
  const opening = useOpening();
  const open = shownText ? openAmendments(shownText) : [];
  const inFocus = focus?.changes.flatMap(({ amendments }) => amendments.map(({ id }) => id));
  const amendments = inFocus ? open.filter(({ id }) => inFocus.includes(id)) : open.slice(0, 1);
  const ofQuestion = useQuestionActions();
  return [
    {
      home: t("menu.meeting"),
      actions: [...useMeetingActions().filter(({ name }) => name !== "pauseOrEnd"), ...usePauseActions()],
    },
    { home: t("menu.item"), actions: [...useItemActions(), useAnswerAloud()] },
    { home: t("menu.question"), actions: [...ofQuestion, ...useTimerActions()] },
    ...orNone(topics).map((topic) => ({
      home: topic ? shortTitleOf(topic) : t("stage.ideas"),
      actions: ofTopic(topic),
    })),
    {
      home: t("stage.priorities"),
      actions: [
        ...usePriorityActions().filter(({ name }) => ofQuestion.every((other) => other.name !== name)),
        usePrioritiesAloud(),
      ],
    },
    { home: t("stage.text"), actions: [...useTextActions(), ...useTextListActions()] },
    {
      home: focus ? t("drafting.paragraph", { number: numberIn(focus) }) : t("drafting.paragraphs"),
      actions: ofParagraph(focus && paragraphOf(focus)),
    },
    ...orNone(amendments).map((amendment) => ({
      home: amendment ? nameOfAmendment(amendment) : t("drafting.change"),
      actions: ofChange(amendment?.id),
    })),
    {
      home: t("stage.vote"),
      actions: [...useVoteActions(), useObjectionAloud(ballot), useReservationAloud(lastBallot)],
    },
    { home: t("panel.speakers"), actions: [useFloorAloud()] },
    { home: t("panel.people"), actions: [...usePeopleActions(), useCorrectAttendance(), ...useSeatActions()()] },
    { home: t("facilitator.presiding"), actions: useOwnActions() },
    { home: t("page.guide"), actions: [action("shortcuts", null, opening(ShortcutsDialog, {}))] },
    ...useSignposts(),
  ];
}

/** Without any such thing, its actions are still found, and say what is missing. */
const orNone = <Thing>(things: readonly Thing[]): readonly (Thing | undefined)[] =>
  things.length > 0 ? things : [undefined];

/** What has buttons or fields of its own. The search leads to them. */
function useSignposts(): ActionGroup[] {
  const { roundTable } = useRoundTable();
  const { showStage, shownText } = useProgress();
  const { show } = usePanel();
  const needs = useNeeds();
  const showsWall = useShowsWall();
  const hasResult = shownText?.ballots.some(({ state }) => state === "DECLARED");
  const openAgenda = (): void => {
    const button = document.querySelector<HTMLElement>(".item-menu > summary")!;
    button.focus();
    button.click();
  };
  return [
    {
      home: t("agenda.title"),
      actions: [
        action(
          "toAgenda",
          unless(!showsWall, "split") ?? unless(roundTable.agendaItems.length, "otherItem"),
          openAgenda,
        ),
      ],
    },
    { home: t("stage.ideas"), actions: [action("toIdeas", null, () => showStage("ideas"))] },
    {
      home: t("stage.text"),
      actions: [
        action("toCorrigendum", unless(shownText && isAdopted(shownText), "notAdopted"), () => showStage("text")),
      ],
    },
    { home: t("stage.vote"), actions: [action("toResults", unless(hasResult, "noResult"), () => showStage("vote"))] },
    { home: t("panel.people"), actions: [action("toPeople", null, () => show("people"))] },
    { home: t("panel.speakers"), actions: [action("toSpeakers", needs.open, () => show("speakers"))] },
  ];
}
