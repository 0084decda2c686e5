import type { KeyboardEvent } from "react";
import { PANEL_TABS, type PanelTab, usePanel } from "../../features/chair/panel-context.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { currentItem } from "../../features/chair/shown.js";
import { useJoining } from "../../features/joining/use-joining.js";
import { useUnread } from "../../features/unread/unread-store.js";
import { isRightToLeft, t } from "../../messages/messages.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon } from "../../parts/icon.js";
import { People } from "./people/people.js";
import { Speakers } from "./people/speakers.js";

/** People, speakers and comments. A number on a tab calls the chair. */
export function SidePanel() {
  const { roundTable, textId } = useRoundTable();
  const { tab, close, setCommentsSlot } = usePanel();
  return (
    <aside className="side" onKeyDown={({ key }) => key === "Escape" && (close(), focusTab(tab))}>
      <Tabs />
      <div className="side-body" id="side-body" role="tabpanel" aria-labelledby={`tab-${tab}`} tabIndex={0}>
        <button type="button" className="button is-small side-close" onClick={() => (close(), focusTab(tab))}>
          {t("page.close")}
        </button>
        <ErrorBoundary key={tab}>
          {tab === "people" && <People />}
          {tab === "speakers" && <Speakers roundTable={roundTable} />}
          {tab === "comments" &&
            (textId ? (
              <div className="side-comments" ref={setCommentsSlot} />
            ) : (
              <p className="quiet">{t("panel.noText")}</p>
            ))}
        </ErrorBoundary>
      </div>
    </aside>
  );
}

const focusTab = (tab: PanelTab): void => document.getElementById(`tab-${tab}`)?.focus();

function Tabs() {
  const { roundTable, textId } = useRoundTable();
  const { tab: shown, show } = usePanel();
  const queue = currentItem(roundTable)?.speakersList.queue ?? [];
  const counts: Record<PanelTab, number> = {
    people: useJoining()?.requests.length ?? 0,
    speakers: queue.length + (roundTable.speaker ? 1 : 0),
    comments: useUnread().idsOf(textId ?? "").length,
  };
  const isUrgent = { people: true, speakers: queue.some(({ kind }) => kind === "POINT_OF_ORDER"), comments: false };
  const lacksQuorum = roundTable.state === "OPEN" && !roundTable.quorum.isMet;
  const onKeyDown = ({ key }: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[key];
    if (!step) return;
    const next = PANEL_TABS.at((PANEL_TABS.indexOf(shown) + (isRightToLeft() ? -step : step)) % PANEL_TABS.length)!;
    show(next);
    focusTab(next);
  };
  return (
    <div className="side-tabs" role="tablist" aria-label={t("facilitator.tabs")} onKeyDown={onKeyDown}>
      {PANEL_TABS.map((tab) => (
        <button
          key={tab}
          id={`tab-${tab}`}
          type="button"
          role="tab"
          aria-selected={tab === shown}
          aria-controls="side-body"
          tabIndex={tab === shown ? 0 : -1}
          onClick={() => show(tab)}
        >
          {tab === "people" && lacksQuorum && <Icon name="warning" />}
          {t(`panel.${tab}`)}{" "}
          {counts[tab] > 0 && (
            <span className="pill" data-urgent={isUrgent[tab] || undefined}>
              {counts[tab]}
            </span>
          )}
        </button>
      ))}
    </div>
  );
}
