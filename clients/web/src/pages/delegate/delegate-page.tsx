import type { Tab } from "./types.js";
import { lazy, Suspense, useEffect, useRef, useState, useSyncExternalStore } from "react";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { commentDraft } from "../../features/comments/comment-draft.js";
import { useIsWriting } from "../../parts/use-draft.js";
import { useHeld } from "../../parts/use-held.js";
import { useNotices } from "../../features/notices/lazy-notices.js";
import { t, withMessages } from "../../messages/messages.js";
import { Agenda } from "./agenda.js";
import { objectionDraft } from "./consensus.js";
import { useNotifications } from "./notifications.js";
import { Colleagues } from "./colleagues.js";
import { FloorPanel } from "./floor.js";
import { FloorScreen } from "./floor-screen.js";
import { StrawPoll } from "./lazy-straw-poll.js";
import { useShownStrawPollId } from "./use-shown-straw-poll-id.js";
import { NowPanel } from "./now.js";
import { OpenBallotBar } from "./open-ballot-bar.js";
import {
  currentBallots,
  currentItem,
  type Item,
  type Viewer,
  currentText,
  whyNotVotingNow,
} from "../../features/delegation/viewer.js";
import { useOwnEvents } from "../../features/delegation/ballot-query.js";
import { useReading } from "./use-reading.js";

const loadText = () => withMessages("comments", import("./text.js"));
const TextPanel = lazy(loadText);

const PHONE_TABS: readonly Tab[] = ["now", "agenda", "floor"];
/** A wide screen always shows what is asked now, so it needs no tab for it. */
const WIDE_TABS: readonly Tab[] = ["text", "agenda", "floor", "delegation"];
/** On a phone, these are reached from another tab, which stays marked. */
const PARENTS: Partial<Record<Tab, Tab>> = { text: "agenda", delegation: "now" };

const WIDE = matchMedia("(min-width: 1024px)");
const watchWide = (watcher: () => void): (() => void) => {
  WIDE.addEventListener("change", watcher);
  return () => WIDE.removeEventListener("change", watcher);
};

/** The delegate page. A phone shows one tab at a time; a wide screen always shows the ballot, next to another tab. */
export function DelegatePage({
  viewer,
  linkedText,
}: {
  readonly viewer: Viewer;
  /** The text that a link opened. */
  readonly linkedText: string | undefined;
}) {
  const { roundTable } = viewer;
  const isWide = useSyncExternalStore(watchWide, () => WIDE.matches);
  const { chosen, chosenText, readingDuring, go, edit } = useReading(roundTable, linkedText);
  const hasFloor = roundTable.speaker?.delegation.id === viewer.delegation.id;
  const tab = isWide && chosen === "now" ? "text" : chosen;
  const showsNow = isWide || tab === "now";
  const now = useRef<HTMLElement>(null);
  const isWriting = useIsWriting();
  const ballots = currentBallots(roundTable);
  const latest = useHeld(ballots[0], (id) => id !== undefined && isWriting(objectionDraft(id)));
  const shownBallots = latest === undefined || ballots.includes(latest) ? ballots : [...ballots, latest];
  const { opened, newest } = useNotifications(viewer);
  const canVote = opened !== null && !(newest && whyNotVotingNow(viewer, newest));
  useOwnEvents();
  useFocusOnOpening(now, opened, showsNow);
  const vote = (): void => {
    go("now");
    requestAnimationFrame(() => now.current?.querySelector<HTMLElement>(".ballot h2")?.focus());
  };
  const discussed = currentText(roundTable);
  const followed = useHeld(discussed, (id) => id !== undefined && isWriting(commentDraft(id)));
  const textId = chosenText ?? followed;
  const isRemoved = useIsRemoved(roundTable, textId);
  const read = (id: string): void => go("text", id);
  const Notices = useNotices();
  const strawPollId = useShownStrawPollId(roundTable);
  useEffect(preloadText, []);
  /** The text that the user has just written. */
  const [sentText, setSentText] = useState<string | null>(null);
  const showSent = (id: string): void => {
    setSentText(id);
    read(id);
  };
  const showsFloor =
    hasFloor && opened === null && (isWide || tab === "now" || readingDuring !== roundTable.speaker?.id);
  return (
    <>
      {showsFloor && <FloorScreen viewer={viewer} />}
      <main className="room" hidden={showsFloor && !isWide}>
        <h1 className="unseen">{t("delegate.title", { table: roundTable.title })}</h1>
        {Notices && <Notices.LatestNotice conferenceId={roundTable.conference.id} canVote={canVote} ballot={newest} />}
        {showsNow && (
          <section className="room-now" ref={now}>
            <StrawPoll id={strawPollId} viewer={viewer} />
            <ErrorBoundary>
              <NowPanel
                viewer={viewer}
                ballots={shownBallots}
                besideId={tab === "text" ? textId : undefined}
                read={read}
                go={go}
              />
            </ErrorBoundary>
          </section>
        )}
        {tab !== "now" && (
          <section className="room-side" aria-label={t(`delegate.tab.${tab}`)}>
            {isWide && <Tabs tabs={WIDE_TABS} tab={tab} go={go} />}
            <ErrorBoundary key={tab}>
              {tab === "text" && textId && (
                <TextNotice textId={textId} sentText={sentText} discussed={discussed} viewer={viewer} read={read} />
              )}
              {tab === "text" &&
                (textId && !isRemoved ? (
                  <Suspense fallback={<p className="panel">{t("page.loading")}</p>}>
                    <TextPanel id={textId} viewer={viewer} onEdit={edit} key={textId} />
                  </Suspense>
                ) : (
                  <NoText isRemoved={isRemoved} item={currentItem(roundTable)} />
                ))}
              {tab === "agenda" && <Agenda linkedId={linkedText} viewer={viewer} read={read} onSent={showSent} />}
              {tab === "floor" && <FloorPanel viewer={viewer} item={currentItem(roundTable)} />}
              {tab === "delegation" && <Colleagues viewer={viewer} ballots={ballots} />}
            </ErrorBoundary>
          </section>
        )}
      </main>
      {!showsNow && <OpenBallotBar ballots={ballots} vote={vote} />}
      {!showsNow && <StrawPoll id={strawPollId} viewer={viewer} show={() => go("now")} />}
      {!isWide && <Tabs tabs={PHONE_TABS} tab={PARENTS[tab] ?? tab} go={go} />}
    </>
  );
}

/** A phone shows no text at first, so its code is loaded a moment after the page. Returns a function that cancels this. */
function preloadText(): () => void {
  const timer = setTimeout(() => void loadText(), 3_000);
  return () => clearTimeout(timer);
}

interface TextNoticeProps {
  readonly textId: string;
  /** The text that the user has just written. */
  readonly sentText: string | null;
  /** The text that the round table discusses. */
  readonly discussed: string | undefined;
  readonly viewer: Viewer;
  readonly read: (id: string) => void;
}

/** Says that the user's text has arrived, or that the discussion is about another text than the one on the page. */
function TextNotice({ textId, sentText, discussed, viewer, read }: TextNoticeProps) {
  const texts = viewer.roundTable.agendaItems.flatMap(({ recommendations }) => recommendations);
  const state = textId === sentText ? texts.find(({ id }) => id === textId)?.state : undefined;
  if (state === "DRAFT" || state === "PROPOSED")
    return (
      <p className="notice is-good" role="status">
        {t(state === "DRAFT" ? "delegate.write.saved" : "delegate.write.sent")}
      </p>
    );
  if (!discussed || textId === discussed) return null;
  return (
    <p className="notice">
      {t("delegate.text.moved")}{" "}
      <button type="button" className="button is-small" onClick={() => read(discussed)}>
        {t("delegate.text.show")}
      </button>
    </p>
  );
}

const NoText = ({ isRemoved, item }: { readonly isRemoved: boolean; readonly item: Item | undefined }) => (
  <p className="panel" role="status">
    {isRemoved
      ? t("delegate.text.removed")
      : item
        ? t("delegate.text.noneForItem", { number: item.position })
        : t("delegate.text.none")}
  </p>
);

const ICONS: Partial<Record<Tab, IconName>> = { now: "now", agenda: "list", floor: "speaker" };

interface TabsProps {
  readonly tabs: readonly Tab[];
  readonly tab: Tab;
  readonly go: (tab: Tab) => void;
}

function Tabs({ tabs, tab, go }: TabsProps) {
  return (
    <nav className="seat-tabs" aria-label={t("delegate.tabs")}>
      {tabs.map((one) => (
        <button type="button" key={one} aria-current={one === tab ? "page" : undefined} onClick={() => go(one)}>
          {ICONS[one] && <Icon name={ICONS[one]} />}
          {t(`delegate.tab.${one}`)}
        </button>
      ))}
    </nav>
  );
}

/** Returns whether a text has left the agenda. One that was never there may be so new that its event has not arrived. */
function useIsRemoved({ agendaItems }: Viewer["roundTable"], textId: string | undefined): boolean {
  const lastListed = useRef<string | undefined | null>(null);
  const isListed = agendaItems.some(({ recommendations }) => recommendations.some(({ id }) => id === textId));
  if (isListed) lastListed.current = textId;
  return !isListed && lastListed.current === textId;
}

/** Moves the focus to the heading of a ballot that opens, unless the user has the focus elsewhere. */
function useFocusOnOpening(now: React.RefObject<HTMLElement | null>, opened: string | null, isShown: boolean): void {
  const seen = useRef(opened);
  useEffect(() => {
    if (opened === seen.current) return;
    seen.current = opened;
    if (!opened || !isShown) return;
    const active = document.activeElement;
    if (!active || active === document.body)
      now.current?.querySelector<HTMLElement>(".ballot h2")?.focus({ preventScroll: true });
  }, [now, opened, isShown]);
}
