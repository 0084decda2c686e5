import { useEffect, useState } from "react";
import { RESULT_WHILE_DRAFTING } from "../../parts/text/focus.js";
import { useApp, useFeed, useFeedState, useTimes } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { enumLabel } from "../../parts/forms/action.js";
import { useIsWriting } from "../../parts/forms/use-draft.js";
import { useHeld } from "../../parts/use-held.js";
import { t } from "../../messages/messages.js";
import { useComingDay } from "../../features/delegation/coming-day.js";
import { useFreshResult } from "../../features/delegation/use-fresh-result.js";
import { BallotCard } from "./voting/ballot-card.js";
import { BallotList } from "./voting/ballot-list.js";
import { objectionDraft } from "./voting/consensus.js";
import { Breakout, UnsentOfBreakouts } from "./breakout.js";
import { Coming } from "./coming.js";
import { isLeftBehind } from "../../features/moving/destination.js";
import { CommentCount } from "./comment-count.js";
import { Ended } from "./ended.js";
import { LeftOut } from "../../features/moving/left-out.js";
import { RegionBreakout } from "./region-breakout.js";
import { CheckIn } from "./voting/presence.js";
import {
  ballotsInOrder,
  breakoutItem,
  currentBallots,
  currentItem,
  currentText,
  draftedText,
  hasEnding,
  isOver,
  isVoting,
  type Item,
  listedBallots,
  regionalItem,
  type RoundTable,
  type Viewer,
} from "../../features/delegation/viewer.js";
import { PriorityTable } from "../../features/priority-table/shown-table.js";
import { TextsToDecide } from "../../features/priority-table/texts-to-decide.js";
import { PhoneCards } from "../../features/report-back/phone-cards.js";
import { restsOnCards } from "../../parts/round-table/rests-on-cards.js";
import { AudiencePresentation } from "../../features/presentation/audience.js";
import { PhoneDrafting } from "../../features/drafting/phone.js";
import { NewRuling } from "../../parts/round-table/ruling.js";
import { reservationDraft } from "./voting/reservation-form.js";

interface NowProps {
  readonly viewer: Viewer;
  /** Whether it has the whole width of a laptop. */
  readonly isWhole: boolean;
  /** The text that a wide screen shows next to this panel. */
  readonly besideId: string | undefined;
  readonly read: (textId: string) => void;
  /** Called with the id of a text that the user has written. */
  readonly onSent: (textId: string) => void;
}

/** What is asked of the delegation: to check in, to vote, to work on ideas or on a text, or to follow the discussion. */
export function NowPanel({ viewer, isWhole, besideId, read, onSent }: NowProps) {
  const { roundTable, seat } = viewer;
  const { texts } = useFeedState();
  const item = currentItem(roundTable);
  const drafted = draftedText(roundTable);
  const asking = breakoutItem(roundTable);
  const { ids, leave } = useBallotCards(roundTable);
  const listed = shownBallots(roundTable).length > 0 ? listedBallots(roundTable) : [];
  const coming = useComingDay(roundTable);
  if (hasEnding(roundTable)) return <Ended roundTable={roundTable} read={read} />;
  const OwnBreakout = asking === regionalItem(roundTable) ? RegionBreakout : Breakout;
  const isEmpty = isOver(roundTable) || isLeftBehind(roundTable, roundTable.conference.myRoundTable);
  const mustCheckIn = !seat?.isPresent && !isEmpty && !coming;
  const showsCards = roundTable.state === "OPEN" && restsOnCards(item) && !isVoting(roundTable) && !drafted;
  const ruled = item?.speakersList.lastRuling;
  const ruling = ruled && <NewRuling ruled={ruled} />;
  const cardOf = (id: string, index = 0) => (
    <ErrorBoundary key={id}>
      <BallotCard
        id={id}
        viewer={viewer}
        besideId={besideId}
        isBelowOther={index > 0}
        place={placeOf(roundTable, id)}
        read={read}
      />
    </ErrorBoundary>
  );
  return (
    <>
      {roundTable.state === "SUSPENDED" && !regionalItem(roundTable) && <Pause viewer={viewer} />}
      {!isVoting(roundTable) && ruling}
      {mustCheckIn && <CheckIn viewer={viewer} />}
      {coming && <Coming roundTable={roundTable} when={coming} />}
      {listed.length > 0 && (
        <ErrorBoundary>
          <BallotList ballots={listed} viewer={viewer} read={read} />
        </ErrorBoundary>
      )}
      {ids.filter((id) => listed.every((ballot) => ballot.id !== id)).map(cardOf)}
      <Cancellation hasCard={ids.length > 0} />
      {leave && (
        <button type="button" className="button" onClick={leave}>
          {t("page.close")}
        </button>
      )}
      {texts && <p className="notice">{t("page.textsLeftOut")}</p>}
      {item?.showsPriorityTable && <PriorityTable heading="h2" key={item.id} />}
      {item?.showsPriorityTable && ids.length === 0 && !drafted && <WaitingTexts item={item} read={read} />}
      {showsCards && <PhoneCards itemId={item!.id} read={read} key={item!.id} />}
      {(!showsCards || currentText(roundTable)) &&
        ids.length === 0 &&
        !mustCheckIn &&
        !coming &&
        !asking &&
        !drafted &&
        !item?.showsPriorityTable && <Discussion viewer={viewer} read={read} />}
      {item?.presentation && (
        <ErrorBoundary>
          <AudiencePresentation
            id={item.presentation.id}
            mayFold={Boolean(asking ?? drafted)}
            key={item.presentation.id}
          />
        </ErrorBoundary>
      )}
      <UnsentOfBreakouts roundTable={roundTable} />
      {drafted && (
        <ErrorBoundary key={drafted.id}>
          <PhoneDrafting
            id={drafted.id}
            viewer={viewer}
            isWide={isWhole}
            ballotId={currentBallots(roundTable)[0]}
            cardOf={cardOf}
            read={read}
          />
        </ErrorBoundary>
      )}
      {/* Above a ballot, it would move the buttons. */}
      {isVoting(roundTable) && ruling}
      {asking && <OwnBreakout viewer={viewer} item={asking} isWide={isWhole} read={read} onSent={onSent} />}
    </>
  );
}

/** Says until when the round table is suspended. */
function Pause({ viewer: { roundTable, delegation } }: Pick<NowProps, "viewer">) {
  const { clock } = useApp();
  const times = useTimes();
  const isSplit = roundTable.splitItem !== null;
  return (
    <>
      <p className="notice" role="status">
        <strong>{t(isSplit ? "split.meeting" : "page.paused")}</strong>{" "}
        {roundTable.resumesAt && t("page.resumesAt", { at: times.start(roundTable.resumesAt, clock.now()) })}
      </p>
      {isSplit && roundTable.conference.myRoundTable?.id === roundTable.id && <LeftOut delegationId={delegation.id} />}
    </>
  );
}

/** Returns the ballots that have a card until the next one opens. Drafting and a breakout take the place of a result. */
export const shownBallots = (roundTable: RoundTable): readonly string[] =>
  (draftedText(roundTable) ?? breakoutItem(roundTable)) ? [] : ballotsInOrder(roundTable);

/** Returns the place of a ballot among several that are open. */
function placeOf(roundTable: RoundTable, id: string): { number: number; count: number } | undefined {
  const ids = ballotsInOrder(roundTable);
  return ids.length > 1 && ids.includes(id) ? { number: ids.indexOf(id) + 1, count: ids.length } : undefined;
}

/**
 * Returns the ballots that have a card now. One stays while the user writes an objection or a reservation. A new result stands above a
 * breakout for a moment, or until the user calls `leave`.
 */
function useBallotCards(roundTable: RoundTable): { ids: readonly string[]; leave: (() => void) | null } {
  const isWriting = useIsWriting();
  const hasDraft = (id: string): boolean => isWriting(objectionDraft(id)) || isWriting(reservationDraft(id));
  const [newest] = currentBallots(roundTable);
  const ids = shownBallots(roundTable);
  const held = useHeld(ballotsInOrder(roundTable), (earlier) => earlier.some(hasDraft));
  const [isFresh, leave] = useFreshResult(newest);
  const ended = isFresh && breakoutItem(roundTable) ? newest : undefined;
  const written = draftedText(roundTable) ? [] : held.filter(hasDraft);
  const all = new Set([...ids, ended ?? [], written].flat());
  return { ids: [...all], leave: ended ? leave : null };
}

/** Says for a moment why a ballot has gone, if drafting or a breakout has taken its place. */
function Cancellation({ hasCard }: { readonly hasCard: boolean }) {
  const feed = useFeed();
  const [isFresh, setFresh] = useState(false);
  useEffect(
    () =>
      feed.onEvent(
        ({ __typename }) => __typename.startsWith("Ballot") && setFresh(__typename === "BallotCancelledEvent"),
      ),
    [feed],
  );
  useEffect(() => {
    if (!isFresh) return;
    const timer = setTimeout(() => setFresh(false), RESULT_WHILE_DRAFTING);
    return () => clearTimeout(timer);
  }, [isFresh]);
  return isFresh && !hasCard && <p className="notice">{t("delegate.result.cancelled")}</p>;
}

/** The texts that come after the priorities of the regions. */
function WaitingTexts({ item, read }: { readonly item: Item } & Pick<NowProps, "read">) {
  const texts = item.recommendations.filter(({ state }) => state === "PROPOSED");
  return <TextsToDecide heading={t("split.textsWait", { count: texts.length })} texts={texts} onChoose={read} />;
}

/** The item under discussion, when nothing is asked of the delegation. */
function Discussion({ viewer, read }: Pick<NowProps, "viewer" | "read">) {
  const { roundTable } = viewer;
  const item = currentItem(roundTable);
  const textId = item && currentText(roundTable);
  return (
    <section className="asked" aria-labelledby="asked">
      <p className="small">{item ? t("delegate.now.item") : enumLabel("tableState", roundTable.state)}</p>
      <h2 id="asked" tabIndex={-1} dir="auto">
        {item?.title ?? t("delegate.now.noItem")}
      </h2>
      {roundTable.state === "OPEN" && (item ?? !regionalItem(roundTable)) && (
        <p className="quiet">{t(item && !textId ? "delegate.now.nothingYet" : "delegate.now.nothingWords")}</p>
      )}
      {textId && (
        <button type="button" className="button is-main is-wide to-text" onClick={() => read(textId)}>
          {t("delegate.ballot.read")}
        </button>
      )}
      {textId && <CommentCount textId={textId} viewer={viewer} key={textId} />}
    </section>
  );
}
