import { Suspense, use, useLayoutEffect, useRef } from "react";
import { BoardContext } from "../../features/breakout/board/board-context.js";
import { BoardRanking } from "../../features/breakout/board/board-ranking.js";
import { ActionMenu } from "../../features/chair/action-menu.js";
import { useProgress } from "../../features/chair/progress.js";
import { isUndecided } from "../../features/chair/questions.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { Ending } from "../../features/ending/ending.js";
import { countTexts } from "../../features/limits/limits.js";
import { QuotaWarning } from "../../features/limits/warnings.js";
import { MoveNotices } from "../../features/moving/move-notices.js";
import { LatestNotice } from "../../features/notices/latest-notice.js";
import { LatestStrawPoll } from "../../features/straw-poll/chair.js";
import { ReopeningNote } from "../../features/structure/reopening-note.js";
import { CompareScreen, useCompared } from "../../features/twins/compare-step.js";
import { TwinNote } from "../../features/twins/twin-note.js";
import { t } from "../../messages/messages.js";
import { useApp, useFeedState, useTimes } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { openAmendments } from "../../parts/text/voting-order.js";
import { BallotPanel } from "./ballot/ballot-panel.js";
import { useVoteActions } from "./ballot/vote-actions.js";
import { BackToList, TextList } from "./endorsement/text-list.js";
import { IdeasView } from "./ideas-view.js";
import { Agenda } from "./meeting/agenda.js";
import { ElsewhereNotice } from "./meeting/other-item.js";
import { Preparation } from "./meeting/preparation.js";
import { Gathering, useIsGathering } from "./people/joining.js";
import { RegionsResults } from "./regions/regions-results.js";
import { StaffDraft } from "./text/lazy-dialogs.js";
import { NoText, ShownText } from "./text/shown-text.js";
import { TextChoice } from "./text/text-choice.js";
import { VoteView } from "./text/vote-view.js";

/** The middle of the page. */
export function Work() {
  const { roundTable, item, otherItem, liveBallotId, textId, currentTextId, draftId } = useRoundTable();
  const { stage, situation } = useProgress();
  const { texts } = useFeedState();
  const { clock } = useApp();
  const times = useTimes();
  const main = useRef<HTMLElement>(null);
  // The message to all regions must reach those who lead them.
  const isLead = situation.split === "REGION" && !roundTable.conference.myParticipation?.isSecretariat;
  const ballotId = situation.otherStage || situation.showsList ? null : liveBallotId;
  useLayoutEffect(() => main.current?.scrollTo(0, 0), [stage, item?.id, item?.showsPriorityTable, textId, ballotId]);
  // While people vote, another text is shown only below the ballot.
  const showsText = ballotId ? textId !== currentTextId : stage === "text" && !draftId && !situation.isComparing;
  return (
    <main className="facilitator-main" ref={main} tabIndex={0}>
      {isLead && (
        <LatestNotice conferenceId={roundTable.conference.id} canVote={liveBallotId !== null} ballot={undefined} />
      )}
      <MoveNotices roundTable={roundTable} isVoting={liveBallotId !== null} greets={false} />
      {texts && <p className="notice is-warning">{t("page.textsLeftOut")}</p>}
      {roundTable.resumesAt && (
        <p className="notice">{t("page.resumesAt", { at: times.start(roundTable.resumesAt, clock.now()) })}</p>
      )}
      {roundTable.state === "SUSPENDED" && <ReopeningNote id={roundTable.id} state={roundTable.state} />}
      {!ballotId && <FullQuotas />}
      {otherItem && !ballotId && <ElsewhereNotice />}
      {!liveBallotId && roundTable.state !== "SCHEDULED" && <LatestStrawPoll />}
      <BackToList />
      <ErrorBoundary key={`${item?.id} ${ballotId ?? stage}`}>
        {ballotId ? <LiveBallot id={ballotId} /> : <StageView />}
      </ErrorBoundary>
      {textId && (
        <ErrorBoundary key={textId}>
          <ShownText id={textId} isInView={showsText} />
        </ErrorBoundary>
      )}
    </main>
  );
}

/** What can no longer be added at this step. */
function FullQuotas() {
  const { roundTable, drafts } = useRoundTable();
  const { stage, shownText: text } = useProgress();
  const topics = use(BoardContext)?.breakout.topics;
  if (roundTable.state === "CLOSED" || stage === "vote") return null;
  if (stage === "ideas" && topics) return <QuotaWarning topicsOfBreakout={topics.length} />;
  return (
    <>
      <QuotaWarning textsOfRoundTable={countTexts(roundTable)} privateDrafts={drafts.length} />
      {text && isUndecided(text) && (
        <QuotaWarning
          editorialCorrections={text.editorialCorrections.length}
          openAmendments={openAmendments(text).length}
        />
      )}
    </>
  );
}

function LiveBallot({ id }: { readonly id: string }) {
  return <BallotPanel id={id} menu={<ActionMenu subject={t("stage.vote")} actions={useVoteActions()} />} />;
}

/** Everything but a ballot and a text. */
function StageView() {
  const { roundTable, item, draftId, textId } = useRoundTable();
  const { stage, situation } = useProgress();
  const compared = useCompared();
  if (compared) return <CompareScreen pair={compared} />;
  if (draftId && stage === "text")
    return (
      <Suspense fallback={<p>{t("page.loading")}</p>}>
        <StaffDraft id={draftId} key={draftId} menu={<TextChoice />} />
      </Suspense>
    );
  if (!item) return <WithoutItem />;
  if (stage === "ideas") return <IdeasView item={item} />;
  if (stage === "priorities")
    return (
      <>
        <BoardRanking />
        {roundTable.kind === "PLENARY" && <RegionsResults item={item} noteOnText={(id) => <TwinNote textId={id} />} />}
        {situation.showsList && <TextList heading="h2" />}
      </>
    );
  if (situation.showsList) return <TextList heading="h1" />;
  if (!textId) return <NoText item={item} />;
  return stage === "vote" && <VoteView id={textId} key={textId} />;
}

/** Before the first item, between two, and after the last. */
function WithoutItem() {
  const { roundTable, chooseText } = useRoundTable();
  const isGathering = useIsGathering();
  if (roundTable.state === "CLOSED") return <Ending roundTableId={roundTable.id} onOpenText={chooseText} />;
  if (isGathering) return <Gathering />;
  if (roundTable.state === "SCHEDULED") return <Preparation roundTable={roundTable} />;
  return (
    <>
      <h1>{t("agenda.title")}</h1>
      <Agenda />
    </>
  );
}
