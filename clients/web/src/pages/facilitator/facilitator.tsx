import { lazy, Suspense, useEffect } from "react";
import { FacilitatorRoundTableDocument } from "../../api/generated/facilitator.js";
import { BoardProvider } from "../../features/breakout/board/board-provider.js";
import { PanelProvider, usePanel } from "../../features/chair/panel-context.js";
import { RoundTableProvider } from "../../features/chair/round-table-context.js";
import { UndoProvider } from "../../features/chair/undo.js";
import { FeedProvider, useFeedState } from "../../parts/app-context.js";
import { Dialogs } from "../../parts/forms/dialog.js";
import { LoadingPage } from "../../parts/frame/page-loading.js";
import { useRoomFeed } from "../../parts/requests/use-round-table-feed.js";
import { Announcements } from "./announcements.js";
import { Header } from "./header.js";
import { useEndOfBreak } from "./meeting/use-break.js";
import { JoiningProvider } from "./people/joining.js";
import { PeopleButton } from "./people/people.js";
import { ProgressProvider } from "./progress-provider.js";
import { SplitBar } from "./regions/split-bar.js";
import { useShowsWall } from "./regions/use-shows-wall.js";
import { SidePanel } from "./side-panel.js";
import { StageBar } from "./stage-bar.js";
import { StepBar } from "./step-bar.js";
import { DeskProvider } from "./text/desk-provider.js";
import { UnencryptedBar } from "./unencrypted-bar.js";
import { Work } from "./work.js";
import "./facilitator.css";

const SplitWall = lazy(() => import("./regions/split-wall.js"));

/** The chair's page: one frame for ideas, priorities, text and vote. Other staff see it without its steps. */
export default function Facilitator({ id }: { readonly id: string }) {
  const feed = useRoomFeed(FacilitatorRoundTableDocument, id, { withOutlook: true, withVoters: true });
  useEffect(ignoreStrayClicks, []);
  if (!feed) return <LoadingPage />;
  return (
    <FeedProvider value={feed}>
      <RoundTableProvider>
        <UndoProvider>
          <PanelProvider>
            <JoiningProvider>
              <BoardProvider>
                <DeskProvider>
                  <ProgressProvider>
                    <Dialogs>
                      <Frame />
                    </Dialogs>
                  </ProgressProvider>
                </DeskProvider>
              </BoardProvider>
            </JoiningProvider>
          </PanelProvider>
        </UndoProvider>
      </RoundTableProvider>
    </FeedProvider>
  );
}

/** Its areas never move. While the regions meet, the wall takes the place of steps, work and panel, and has its own bar. */
function Frame() {
  const { phase } = useFeedState();
  const { isOpen } = usePanel();
  const showsWall = useShowsWall();
  useEndOfBreak();
  return (
    <div className="facilitator" data-phase-of-room={phase} data-panel-open={isOpen || undefined}>
      <Announcements />
      <Header />
      <UnencryptedBar />
      <SplitBar showsWall={showsWall} />
      {showsWall ? (
        <Suspense fallback={null}>
          <SplitWall>
            <PeopleButton />
          </SplitWall>
        </Suspense>
      ) : (
        <>
          <StageBar />
          <Work />
          <SidePanel />
          <StepBar />
        </>
      )}
    </div>
  );
}

/** The second half of a double click must not press what the first has put in its place. Returns a function that stops this. */
function ignoreStrayClicks(): () => void {
  let pressed: Element | null = null;
  const onClick = (event: MouseEvent): void => {
    const control = (event.target as Element).closest("button, a, summary, label, [role=option], .idea");
    if (event.detail < 2) pressed = control;
    if (!control || control === pressed) return;
    event.preventDefault();
    event.stopPropagation();
  };
  addEventListener("click", onClick, true);
  return () => removeEventListener("click", onClick, true);
}
