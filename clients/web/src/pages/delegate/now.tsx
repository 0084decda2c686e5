import { lazy, Suspense } from "react";
import { useLocation } from "wouter";
import { useApp, useFeedState, useTimes } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { nameOf } from "../../parts/names.js";
import { enumLabel } from "../../parts/action.js";
import { useNotices } from "../../features/notices/lazy-notices.js";
import { focusedText } from "../../parts/text/focus.js";
import { t, withMessages } from "../../messages/messages.js";
import { PriorityTable } from "../../features/priority-table/lazy-table.js";
import { BallotCard } from "./ballot-card.js";
import { RequestStatement } from "./floor.js";
import { Breakout, UnsentOfBreakouts } from "./lazy-breakout.js";
import { Line, SpeakerLine } from "./line.js";
import { CheckIn } from "./presence.js";
import type { Tab } from "./types.js";
import {
  breakoutItem,
  currentItem,
  currentText,
  isOver,
  isVoting,
  type Viewer,
  whyDelegationMayNotVote,
  whyPersonMayNotVote,
} from "../../features/delegation/viewer.js";

const Presentation = lazy(() => withMessages("presentation", import("../../features/presentation/audience.js")));
const Drafting = lazy(() =>
  withMessages("comments", withMessages("drafting", import("../../features/drafting/phone.js"))),
);

interface NowProps {
  readonly viewer: Viewer;
  readonly ballots: readonly string[];
  /** The text that a wide screen shows next to this panel. */
  readonly besideId: string | undefined;
  readonly read: (textId: string) => void;
  readonly go: (tab: Tab) => void;
}

/**
 * What is asked of the delegation, on top: to check in, to vote, or to follow the discussion. Below it, who has the floor
 * and whether the delegation is present.
 */
export function NowPanel({ viewer, ballots, besideId, read, go }: NowProps) {
  const { roundTable, seat } = viewer;
  const { clock } = useApp();
  const times = useTimes();
  const { texts } = useFeedState();
  const [, navigate] = useLocation();
  const Notices = useNotices();
  const item = currentItem(roundTable);
  const waiting = item?.speakersList.queue.find(({ delegation }) => delegation.id === viewer.delegation.id);
  const drafted = isVoting(roundTable) ? undefined : focusedText(roundTable);
  const asking = !drafted && breakoutItem(roundTable);
  const last = lastResult(roundTable);
  const isPresent = seat?.isPresent && !isOver(roundTable);
  const mustCheckIn = !isPresent && !isOver(roundTable);
  const mayAsk = item?.speakersList.isOpen && isPresent && !isOnList(viewer);
  const cardOf = (id: string) => (
    <ErrorBoundary key={id}>
      <BallotCard id={id} viewer={viewer} besideId={besideId} read={read} />
    </ErrorBoundary>
  );
  return (
    <>
      {roundTable.resumesAt && (
        <p className="notice" role="status">
          {t("page.resumesAt", { at: times.start(roundTable.resumesAt, clock.now()) })}
        </p>
      )}
      {mustCheckIn && <CheckIn viewer={viewer} />}
      {!drafted && ballots.map(cardOf)}
      {drafted && (
        <ErrorBoundary key={drafted.id}>
          {besideId && besideId !== drafted.id && <OpenText onClick={() => read(drafted.id)} />}
          <Suspense fallback={<p>{t("page.loading")}</p>}>
            <Drafting id={drafted.id} viewer={viewer} ballotId={ballots[0]} besideId={besideId} cardOf={cardOf} />
          </Suspense>
        </ErrorBoundary>
      )}
      {texts && <p className="notice">{t("page.textsLeftOut")}</p>}
      {item?.showsPriorityTable && <PriorityTable heading="h2" />}
      {ballots.length === 0 && !mustCheckIn && !asking && !drafted && !item?.showsPriorityTable && (
        <Discussion viewer={viewer} read={read} />
      )}
      {asking && <Breakout viewer={viewer} item={asking} read={read} />}
      <UnsentOfBreakouts roundTable={roundTable} />
      {item?.presentation && !asking && !drafted && (
        <ErrorBoundary>
          <Suspense fallback={<p>{t("page.loading")}</p>}>
            <Presentation id={item.presentation.id} key={item.presentation.id} />
          </Suspense>
        </ErrorBoundary>
      )}
      <ul className="lines">
        {item && (ballots.length > 0 || mustCheckIn) && (
          <Line icon="list" title={item.title} onOpen={() => go("agenda")}>
            {t("delegate.now.item")}
          </Line>
        )}
        <SpeakerLine speaker={roundTable.speaker} />
        {waiting && (
          <Line
            icon="speaker"
            title={t("delegate.now.waiting", { position: waiting.position ?? 0 })}
            onOpen={() => go("floor")}
          >
            {enumLabel("intervention", waiting.kind)}
          </Line>
        )}
        {last && (drafted || !ballots.includes(last.id)) && (
          <Line icon="check" title={t("delegate.now.lastResult")} onOpen={() => navigate(`/ballot/${last.id}`)}>
            {last.title}
          </Line>
        )}
        {isPresent && <PresenceLine viewer={viewer} onOpen={() => go("delegation")} />}
      </ul>
      {item && mayAsk && <RequestStatement agendaItemId={item.id} />}
      {Notices && !isOver(roundTable) && <Notices.PresentDelegations seats={roundTable.seats} />}
    </>
  );
}

const OpenText = ({ onClick }: { readonly onClick: () => void }) => (
  <button type="button" className="button is-wide" onClick={onClick}>
    {t("delegate.text.openForPosition")}
  </button>
);

/** Returns the last ballot with an announced result, also of an earlier item, and the title of its text. */
function lastResult({ agendaItems }: Viewer["roundTable"]) {
  const declared = agendaItems.flatMap(({ recommendations }) =>
    recommendations.flatMap(({ ballots, title }) =>
      ballots.filter((one) => one.state === "DECLARED" && !one.isAgreement).map((ballot) => ({ ...ballot, title })),
    ),
  );
  return declared.toSorted((a, b) => a.openedAt.localeCompare(b.openedAt)).at(-1);
}

/** Returns whether the delegation speaks or is on the list already. */
const isOnList = ({ roundTable, delegation }: Viewer): boolean =>
  [roundTable.speaker, ...(currentItem(roundTable)?.speakersList.queue ?? [])].some(
    (one) => one?.delegation.id === delegation.id,
  );

/** The item under discussion, when nothing is asked of the delegation. */
function Discussion({ viewer: { roundTable }, read }: Pick<NowProps, "viewer" | "read">) {
  const item = currentItem(roundTable);
  const textId = item && currentText(roundTable);
  return (
    <section className="asked" aria-labelledby="asked">
      <p className="small">{item ? t("delegate.now.item") : enumLabel("tableState", roundTable.state)}</p>
      <h2 id="asked" tabIndex={-1} dir="auto">
        {item?.title ?? t("delegate.now.noItem")}
      </h2>
      {roundTable.state === "OPEN" && (
        <p className="quiet">{t(item && !textId ? "delegate.now.nothingYet" : "delegate.now.nothingWords")}</p>
      )}
      {textId && (
        <button type="button" className="button is-main is-wide to-text" onClick={() => read(textId)}>
          {t("delegate.ballot.read")}
        </button>
      )}
    </section>
  );
}

function PresenceLine({ viewer, onOpen }: { readonly viewer: Viewer; readonly onOpen: () => void }) {
  const why = whyPersonMayNotVote(viewer) ?? whyDelegationMayNotVote(viewer);
  return (
    <Line icon="check" title={t("delegate.seat.present")} onOpen={onOpen}>
      {why ? t(why) : t("delegate.seat.may", { name: nameOf(viewer.delegation) })}
    </Line>
  );
}
