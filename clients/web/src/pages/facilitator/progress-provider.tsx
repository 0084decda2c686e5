import { type ReactNode, use, useState } from "react";
import { FacilitatorForwardingTargetsDocument } from "../../api/generated/facilitator.js";
import { BoardContext } from "../../features/breakout/board/board-context.js";
import { useNewQuestion } from "../../features/breakout/board/board-question.js";
import { boardSituation } from "../../features/breakout/board/board-situation.js";
import type { Situation } from "../../features/chair/next-step.js";
import { ProgressContext } from "../../features/chair/progress.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import { situationOf } from "../../features/chair/situation.js";
import { finishedStages, type ItemWork, type Stage, stageOf } from "../../features/chair/stage.js";
import { useText } from "../../features/chair/text-query.js";
import type { Ballot, TextDetails } from "../../features/chair/types.js";
import { useJoining } from "../../features/joining/use-joining.js";
import { WatchPolls } from "../../features/presentation/watch-polls.js";
import { useCompared } from "../../features/twins/compare-step.js";
import { useTwins } from "../../features/twins/use-twins.js";
import { isHearingRegions } from "../../parts/round-table/rests-on-cards.js";
import { useHeld } from "../../parts/use-held.js";
import { usePolledQuery } from "../../parts/requests/use-polled-query.js";
import { useBallot } from "./ballot/ballot-panel.js";
import { rollCallState } from "./ballot/roll-call.js";
import { useEndorsement } from "./endorsement/use-endorsement.js";
import { useFollowing } from "./use-following.js";

/** Works out where the room is, from the round table and from what has queries of its own. */
export function ProgressProvider({ children }: { readonly children: ReactNode }) {
  const shown = useRoundTable();
  const { roundTable, item, otherItem, place, goTo, liveBallotId, textId } = shown;
  const [hasPoll, setHasPoll] = useState(false);
  const presentationId = shown.mayPreside && currentItem(roundTable)?.presentation?.id;
  const { list, endorsement } = useEndorsement();
  const work = { ...useItemWork(), endorsement: otherItem ? undefined : endorsement };
  const { text } = useText(shown.currentTextId);
  const ballot = useBallot(liveBallotId);
  const isMissing = (textId && !work.text) || (item?.breakout && !work.breakout) || endorsement === "LOADING";
  const isLoading = liveBallotId ? !ballot : Boolean(isMissing);
  // A ballot or a text that is loaded again must not let the page jump between two steps.
  const found = stageOf(work);
  const stage = useHeld(found, (held) => isLoading && held === "vote" && found === "text" && !place.draftId);
  const isBreakoutLinked = place.textId !== undefined && place.textId === item?.breakout?.id;
  const isComparing = useCompared() !== undefined;
  const shownStage = isComparing ? "text" : (place.stage ?? (isBreakoutLinked ? "ideas" : stage));
  useFollowing(isLoading ? null : stage);
  const ofRoom = useSituation(ballot, text);
  const situation: Situation = {
    ...ofRoom,
    hasPoll: hasPoll && Boolean(presentationId),
    hasTwins: useTwins(currentItem(roundTable)).pairs.length > 0,
    isComparing,
    stage,
    otherStage: shownStage === stage ? undefined : shownStage,
    draft: work.draft,
    endorsement,
    showsList: showsList(endorsement, shownStage, shown, ofRoom.mayShowTable === true),
    breakout: work.breakout ?? (item?.breakout ? "LOADING" : undefined),
  };
  const showStage = (wanted: Stage): void => {
    if (wanted === shownStage && item && !isComparing) return;
    const draft = wanted === "text" && !textId && shown.drafts.find(({ agendaItemId }) => agendaItemId === item?.id);
    if (draft) return shown.chooseDraft(draft.id);
    const keepsText = place.textId === textId && (wanted === "text" || wanted === "vote");
    const itemId = (item ? otherItem : roundTable.agendaItems[0])?.id;
    goTo(keepsText ? { textId, stage: wanted } : { itemId, stage: wanted });
  };
  const progress = {
    situation,
    stage: shownStage,
    finished: finishedStages(work),
    showStage,
    ballot,
    text,
    shownText: work.text,
    list,
  };
  return (
    <ProgressContext value={progress}>
      {presentationId && <WatchPolls id={presentationId} key={presentationId} onChange={setHasPoll} />}
      {children}
    </ProgressContext>
  );
}

/**
 * The list of the regions' texts is the step "Vote" unless one text is in front. It also stands below what the regions have
 * brought, once there is no table left to show.
 */
function showsList(
  endorsement: Situation["endorsement"],
  stage: Stage,
  shown: ReturnType<typeof useRoundTable>,
  mayShowTable: boolean,
): boolean {
  const { place, item, otherItem, draftedId, liveBallotId } = shown;
  if (!endorsement || endorsement === "LOADING" || otherItem || place.textId || place.draftId) return false;
  if (endorsement === "RUNNING") return stage === "vote";
  if (liveBallotId) return false;
  if (stage === "vote") return !draftedId;
  return (
    stage === "priorities" && (item!.showsPriorityTable || (isHearingRegions(item) && !mayShowTable && !draftedId))
  );
}

function useItemWork(): ItemWork {
  const { item, textId, isTextInFront, liveBallotId, drafts, draftId } = useRoundTable();
  const board = use(BoardContext);
  const isDraftWaiting = drafts.some(({ agendaItemId }) => agendaItemId === item?.id);
  return {
    item,
    breakout: board ? boardSituation(board.breakout) : undefined,
    text: useText(textId).text,
    isTextInFront,
    draft: draftId ? "OPEN" : isDraftWaiting ? "WAITING" : undefined,
    ballot: useBallot(liveBallotId),
  };
}

function useSituation(ballot: Ballot | null, text: TextDetails | null): Omit<Situation, "stage"> {
  const shown = useRoundTable();
  const { roundTable, seats } = shown;
  const awaitsPlenary = roundTable.kind === "REGIONAL" && text?.forwardingTargets?.length === 0;
  usePolledQuery(FacilitatorForwardingTargetsDocument, { id: text?.id ?? "" }, awaitsPlenary ? 10 : null);
  const rollCall = ballot?.mode === "ROLL_CALL" ? rollCallState(ballot, seats) : null;
  const situation = situationOf(roundTable, ballot, text, shown);
  const hasQuestion = useNewQuestion().question.key !== "";
  return {
    ...situation,
    isCalling: rollCall !== null && (rollCall.next !== undefined || rollCall.unmarked > 0),
    mayAdmit: Boolean(useJoining()?.firsts.length),
    isItemEmpty: hasQuestion || situation.isItemEmpty === true,
  };
}
