import { lazy, Suspense, useEffect, useRef, useState, useSyncExternalStore } from "react";
import { isRunning } from "../../parts/ballot/joint-ballots.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { t } from "../../messages/messages.js";
import { Call } from "./call.js";
import { useNotifications } from "./notifications.js";
import { Colleagues } from "./colleagues.js";
import { FloorPanel } from "./floor.js";
import { FloorScreen } from "./floor-screen.js";
import { StrawPoll } from "./straw-poll.js";
import { useShownStrawPollId } from "./use-shown-straw-poll-id.js";
import { NowPanel } from "./now.js";
import { PointOfOrder } from "./point-of-order.js";
import { CallState } from "./region/chair-call.js";
import { RegionState } from "./region/region-state.js";
import { FloorLines, RoomLines } from "./room-lines.js";
import {
  breakoutItem,
  currentBallots,
  currentItem,
  draftedText,
  hasEnding,
  isLead,
  listedBallots,
  ownFloor,
  regionalItem,
  type Viewer,
  whyNotVotingNow,
} from "../../features/delegation/viewer.js";
import type { Asked } from "../../features/delegation/asked.js";
import { useOwnEvents } from "../../features/delegation/ballot-query.js";
import { Tabs } from "./tabs.js";
import { CheckInFirst, TextTab, useShownText } from "./text-tab.js";
import { useAsked } from "./use-asked.js";
import { type Layout, useReading } from "./use-reading.js";
import { BallotsElsewhere } from "../../features/moving/calls-elsewhere.js";
import { MoveNotices } from "../../features/moving/move-notices.js";
import { LatestNotice } from "../../features/notices/latest-notice.js";
import { Agenda } from "./agenda.js";

// Few delegates lead, and their steps need much of the chair's code.
const LeadStrip = lazy(() => import("./region/lead-strip.js"));

const WIDE = matchMedia("(min-width: 1024px)");
const watchWide = (watcher: () => void): (() => void) => {
  WIDE.addEventListener("change", watcher);
  return () => WIDE.removeEventListener("change", watcher);
};

/** The delegate page. A phone shows one tab at a time. A laptop shows "Now" beside another tab, or one board or one text. */
export function DelegatePage({
  viewer,
  linkedText,
}: {
  readonly viewer: Viewer;
  /** The text that a link opened. */
  readonly linkedText: string | undefined;
}) {
  const { roundTable } = viewer;
  const layout = useLayout(roundTable);
  const isWide = layout !== "phone";
  const hasEnded = hasEnding(roundTable);
  const { tab, chosenText, hasView, readingDuring, go, stay } = useReading(roundTable, linkedText, layout);
  const { speechId, pointId } = ownFloor(viewer);
  const showsNow = layout === "split" || tab === "now";
  const now = useRef<HTMLElement>(null);
  const { opened, newest } = useNotifications(viewer);
  useOwnEvents();
  useFocusOnOpening(now, opened, showsNow);
  const text = useShownText(roundTable, chosenText);
  const read = (id: string): void => go("text", id);
  const strawPollId = useShownStrawPollId(roundTable);
  const { asked, watchers } = useAsked(viewer, strawPollId, showsNow);
  const [sentText, showSent] = useSentText((id) => go("text", id, true));
  const showsFloor =
    speechId !== undefined && opened === null && (isWide || tab === "now" || readingDuring !== speechId);
  const call = asked.find(({ kind }) => kind !== "FLOOR" || !showsFloor);
  const regional = regionalItem(roundTable);
  const greets = !hasEnded && !draftedText(roundTable);
  const tabs = <Tabs layout={layout} tab={tab} isAsked={call !== undefined} go={go} />;
  return (
    <>
      {layout === "whole" && (
        <div className="room-bar">
          {tabs}
          <FloorLines viewer={viewer} go={go} />
        </div>
      )}
      <BallotsElsewhere here={roundTable} isVoting={opened !== null} />
      {showsFloor && <FloorScreen viewer={viewer} />}
      <main className="room" data-layout={layout} hidden={showsFloor && !isWide}>
        {!(hasEnded && showsNow) && <h1 className="unseen">{t("delegate.title", { table: roundTable.title })}</h1>}
        <Latest viewer={viewer} opened={opened} newest={newest} />
        <MoveNotices roundTable={roundTable} isVoting={opened !== null} greets={greets} />
        <CallState />
        {pointId && <PointOfOrder id={pointId} key={pointId} />}
        {showsNow && (
          <section className="room-now" ref={now} tabIndex={-1}>
            {regional && <RegionState viewer={viewer} item={regional} />}
            {!hasEnded && <StrawPoll id={strawPollId} viewer={viewer} />}
            <ErrorBoundary>
              <NowPanel
                viewer={viewer}
                isWhole={layout === "whole"}
                besideId={tab === "text" ? text.textId : undefined}
                read={read}
                onSent={showSent}
              />
              {layout !== "whole" && !hasEnded && <RoomLines viewer={viewer} go={go} />}
            </ErrorBoundary>
          </section>
        )}
        {tab !== "now" && (
          <section className="room-side" aria-label={t(`delegate.tab.${tab}`)}>
            {layout === "split" && tabs}
            <ErrorBoundary key={tab}>
              {tab === "text" && layout !== "split" && <CheckInFirst viewer={viewer} />}
              {tab === "text" && <TextTab {...text} sentText={sentText} viewer={viewer} read={read} onEdit={stay} />}
              {tab === "agenda" && <Agenda viewer={viewer} read={read} onSent={showSent} />}
              {tab === "floor" && <FloorPanel viewer={viewer} item={currentItem(roundTable)} />}
              {tab === "delegation" && <Colleagues viewer={viewer} ballots={currentBallots(roundTable)} />}
              {tab === "delegation" && layout === "whole" && <RoomLines viewer={viewer} />}
            </ErrorBoundary>
          </section>
        )}
      </main>
      <ErrorBoundary>{watchers}</ErrorBoundary>
      {call && !(showsFloor && !isWide) && (
        <Call
          asked={call}
          showsNow={showsNow}
          hasView={hasView && tab === "now"}
          showNow={() => layout !== "split" && go("now")}
        />
      )}
      {isLead(viewer) && <Leading roundTableId={roundTable.id} asked={asked} />}
      {layout === "phone" && tabs}
    </>
  );
}

function Latest({ viewer, opened, newest }: { readonly viewer: Viewer } & ReturnType<typeof useNotifications>) {
  const { roundTable } = viewer;
  return (
    <LatestNotice
      conferenceId={roundTable.conference.id}
      canVote={opened !== null && !(newest && whyNotVotingNow(viewer, newest))}
      ballot={newest}
      isChairAway={regionalItem(roundTable) !== undefined}
    />
  );
}

function Leading({ roundTableId, asked }: { readonly roundTableId: string; readonly asked: readonly Asked[] }) {
  const isAsked = asked.some(({ kind }) => kind === "VOTE" || kind === "PRIORITIES");
  return (
    <ErrorBoundary>
      <Suspense>
        <LeadStrip roundTableId={roundTableId} isAsked={isAsked} />
      </Suspense>
    </ErrorBoundary>
  );
}

/** Returns the text that the user has just written, and a function that notes and shows one. */
function useSentText(show: (id: string) => void): [string | null, (id: string) => void] {
  const [sentText, setSentText] = useState<string | null>(null);
  const showSent = (id: string): void => {
    setSentText(id);
    show(id);
  };
  return [sentText, showSent];
}

function useLayout(roundTable: Viewer["roundTable"]): Layout {
  const isWide = useSyncExternalStore(watchWide, () => WIDE.matches);
  if (!isWide) return "phone";
  const isListed = listedBallots(roundTable).some(isRunning);
  return hasEnding(roundTable) || draftedText(roundTable) || breakoutItem(roundTable) || isListed ? "whole" : "split";
}

/** Moves the focus to the heading of a ballot that opens, unless the user has the focus elsewhere. */
function useFocusOnOpening(now: React.RefObject<HTMLElement | null>, opened: string | null, isShown: boolean): void {
  const seen = useRef(opened);
  useEffect(() => {
    if (opened === seen.current) return;
    seen.current = opened;
    if (!opened || !isShown) return;
    const active = document.activeElement;
    if (active && active !== document.body) return;
    const heading = now.current?.querySelector<HTMLElement>(":is(.ballot, .ballot-list) h2");
    heading?.focus({ preventScroll: true });
    heading?.scrollIntoView({ block: "nearest" });
  }, [now, opened, isShown]);
}
