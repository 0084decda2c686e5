import "./facilitator.css";
import { Suspense, useEffect, useState } from "react";
import { Link } from "wouter";
import { FacilitatorRoundTableDocument } from "../../api/generated/facilitator.js";
import { useRoomFeed } from "../../parts/use-round-table-feed.js";
import { FeedProvider, useApp, useFeedState, useTimes } from "../../parts/app-context.js";
import { Dialogs, useDialogs } from "../../parts/dialog.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon, type IconName } from "../../parts/icon.js";
import { t } from "../../messages/messages.js";
import { LoadingPage } from "../../parts/page-loading.js";
import { Agenda } from "./meeting/agenda.js";
import { Announcements } from "./announcements.js";
import { BallotPanel } from "./ballot/ballot-panel.js";
import { Delegations } from "./people/delegations.js";
import { Header } from "./header.js";
import { OpenPollProvider } from "./open-poll.js";
import { ElsewhereNotice, OtherItem } from "./meeting/other-item.js";
import { PAGE_PARTS } from "./page-parts.js";
import { type RoundTable, RoundTableProvider, useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import { Speakers } from "./people/speakers.js";
import { Steps } from "./steps.js";
import { UndoProvider } from "../../features/chair/undo.js";
import { ChairsTextDialog, StaffDraft, StaffDraftIdeas } from "./text/lazy-dialogs.js";
import { PriorityTable } from "../../features/priority-table/shown-table.js";
import { JoiningPart, JoiningProvider, useIsGathering } from "./people/joining.js";
import { StrawPolls } from "../../features/straw-poll/chair.js";
import { AskForIdeasDialog } from "../../features/breakout/ask-dialog.js";
import { Preparation } from "./meeting/preparation.js";
import { ChairPresentation } from "../../features/presentation/chair.js";
import { TextPanel } from "./text/text-panel.js";
import { Board } from "../../features/breakout/board.js";
import { ChairDrafting } from "../../features/drafting/chair.js";
import { isItemEmpty } from "../../features/chair/situation.js";

/** The facilitator page: the agenda, what is decided now, the speakers or the voters, and the one next step. */
export default function Facilitator({ id, textId }: { readonly id: string; readonly textId?: string }) {
  const feed = useRoomFeed(FacilitatorRoundTableDocument, id, { withOutlook: true, withVoters: true });
  if (!feed) return <LoadingPage />;
  return (
    <FeedProvider value={feed}>
      <RoundTableProvider textId={textId}>
        {(roundTable) => <FacilitatorPage roundTable={roundTable} />}
      </RoundTableProvider>
    </FeedProvider>
  );
}

function FacilitatorPage({ roundTable }: { readonly roundTable: RoundTable }) {
  const { boardItem, draftedId } = useRoundTable();
  return (
    <UndoProvider>
      <Announcements />
      <JoiningProvider>
        <OpenPollProvider>
          <Dialogs>
            {boardItem ? (
              <ErrorBoundary key={boardItem.id}>
                <Board item={boardItem} page={PAGE_PARTS} />
              </ErrorBoundary>
            ) : draftedId ? (
              <ErrorBoundary key={draftedId}>
                <ChairDrafting id={draftedId} page={PAGE_PARTS} />
              </ErrorBoundary>
            ) : (
              <Sitting roundTable={roundTable} />
            )}
          </Dialogs>
        </OpenPollProvider>
      </JoiningProvider>
    </UndoProvider>
  );
}

/** On narrow screens, one part is shown at a time. The next step is always there. */
const TABS: Readonly<Record<"now" | "agenda" | "speakers" | "delegations", IconName>> = {
  now: "now",
  agenda: "list",
  speakers: "speaker",
  delegations: "people",
};

function Sitting({ roundTable }: { readonly roundTable: RoundTable }) {
  const { phase, texts } = useFeedState();
  const { clock } = useApp();
  const times = useTimes();
  const { liveBallotId, draftId } = useRoundTable();
  const isGathering = useIsGathering();
  const [tab, setTab] = useState<keyof typeof TABS>("now");
  const hasSpeakers = roundTable.state === "OPEN" && !liveBallotId;
  const tabs = (Object.keys(TABS) as (keyof typeof TABS)[]).filter((one) => one !== "speakers" || hasSpeakers);
  const shown = tabs.includes(tab) ? tab : "now";
  const [showNow] = useState(() => () => setTab("now"));
  useEffect(showNow, [showNow, liveBallotId]);
  return (
    <div className="facilitator" data-phase-of-room={phase} data-tab={shown}>
      <Header roundTable={roundTable} />
      <ErrorBoundary>
        <Agenda roundTable={roundTable} onChoose={showNow} />
      </ErrorBoundary>
      <main className="facilitator-main" data-part="now">
        {texts && <p className="notice is-warning">{t("page.textsLeftOut")}</p>}
        {roundTable.resumesAt && (
          <p className="notice">{t("page.resumesAt", { at: times.start(roundTable.resumesAt, clock.now()) })}</p>
        )}
        {!liveBallotId && roundTable.state !== "SCHEDULED" && <StrawPolls />}
        <ErrorBoundary>
          <Matter roundTable={roundTable} />
        </ErrorBoundary>
      </main>
      <aside className="side">
        <ErrorBoundary>
          {isGathering && <JoiningPart place="side" />}
          {hasSpeakers && <Speakers roundTable={roundTable} />}
          <Suspense fallback={null}>
            {draftId && !liveBallotId && <StaffDraftIdeas id={draftId} key={draftId} />}
          </Suspense>
          <Delegations roundTable={roundTable} />
        </ErrorBoundary>
      </aside>
      <Steps roundTable={roundTable} />
      <nav className="tabs" aria-label={t("facilitator.tabs")}>
        {tabs.map((one) => (
          <button key={one} type="button" aria-pressed={shown === one} onClick={() => setTab(one)}>
            <Icon name={TABS[one]} />
            {t(`facilitator.tab.${one}`)}
          </button>
        ))}
      </nav>
    </div>
  );
}

/** The open ballot, the chosen text, or what to check before the sitting. */
function Matter({ roundTable }: { readonly roundTable: RoundTable }) {
  const { liveBallotId, textId, currentTextId, mayPreside, draftId, otherItem } = useRoundTable();
  const openDialog = useDialogs();
  const isGathering = useIsGathering();
  // While people vote, another text is shown only below the ballot.
  const isReadingOn = textId !== currentTextId;
  if (liveBallotId)
    return (
      <>
        <BallotPanel id={liveBallotId} key={liveBallotId} />
        {isReadingOn && textId && (
          <ErrorBoundary key={textId}>
            <TextPanel id={textId} />
          </ErrorBoundary>
        )}
      </>
    );
  if (draftId)
    return (
      <Suspense fallback={<p>{t("page.loading")}</p>}>
        <StaffDraft id={draftId} key={draftId} />
      </Suspense>
    );
  const current = currentItem(roundTable);
  const arrangeIn = roundTable.conference.myParticipation?.isSecretariat ? roundTable.conference.id : undefined;
  const table = current?.showsPriorityTable && <PriorityTable heading="h1" arrangeIn={arrangeIn} />;
  if (otherItem && !textId && roundTable.state !== "SCHEDULED") return <OtherItem item={otherItem} />;
  if (textId)
    return (
      <>
        {!isReadingOn && table}
        {otherItem && <ElsewhereNotice />}
        <ErrorBoundary key={textId}>
          <TextPanel id={textId} />
        </ErrorBoundary>
      </>
    );
  if (table) return table;
  if (isGathering) return <JoiningPart place="main" />;
  if (roundTable.state === "SCHEDULED") return <Preparation roundTable={roundTable} />;
  if (current?.presentation)
    return <ChairPresentation id={current.presentation.id} mayPreside={mayPreside} key={current.presentation.id} />;
  return (
    <section aria-label={t("text.title")}>
      <h1 dir="auto">{current?.title ?? roundTable.title}</h1>
      <p className="quiet">{t(roundTable.state === "CLOSED" ? "steps.over" : "text.none")}</p>
      {current && roundTable.state === "OPEN" && (
        <button
          type="button"
          className="button after-result"
          onClick={() => openDialog((close) => <ChairsTextDialog item={current} onClose={close} />)}
        >
          {t("text.write")} …
        </button>
      )}
      {roundTable.state === "CLOSED" && (
        <Link className="button after-result" href={`/conference/${roundTable.conference.id}/files`}>
          {t("other.files")}
        </Link>
      )}
      {current && !current.breakout?.isOpen && mayPreside && roundTable.state === "OPEN" && (
        <div className="notice after-result">
          <p>{t("text.askForIdeas")}</p>
          {!isItemEmpty(roundTable) && (
            <button
              type="button"
              className="button"
              onClick={() => openDialog((close) => <AskForIdeasDialog item={current} onClose={close} />)}
            >
              {t("other.askForIdeas")}
            </button>
          )}
        </div>
      )}
    </section>
  );
}
