import "../breakout/board.css";
import "./chair.css";
import { type CSSProperties, useMemo, useState } from "react";
import { DraftingFilesDocument } from "../../api/generated/drafting.js";
import { locale, t } from "../../messages/messages.js";
import { Dialogs } from "../../parts/dialog.js";
import { useFeedState } from "../../parts/app-context.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon } from "../../parts/icon.js";
import { Loading } from "../../parts/loading.js";
import { useRoundTableQuery } from "../../parts/use-round-table-query.js";
import { Panel, type Part, StripButtons } from "../breakout/board-panels.js";
import type { WithPageParts } from "../chair/page-parts.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { Downloads } from "../files/downloads.js";
import { PassageState, progressOf } from "./brackets.js";
import { DeskContext, useDesk } from "./chair-context.js";
import { DraftingSteps } from "./chair-steps.js";
import { ChairText, showPassage } from "./chair-text.js";
import { numberIn } from "./labels.js";
import { useDrafting } from "./use-drafting.js";

/** The frame is that of the board of a breakout: the text stands where its topics do, and the paragraphs where its ideas do. */
const TABS = [
  ["topics", "now", "drafting.tab.text"],
  ["ideas", "check", "drafting.paragraphs"],
  ["agenda", "list", "agenda.title"],
  ["speakers", "speaker", "speakers.title"],
] as const;

/** The facilitator page while the room goes through a text: its paragraphs, the text with brackets, and the next step. */
export function ChairDrafting({ id, page }: WithPageParts & { readonly id: string }) {
  const { roundTable } = useRoundTable();
  const { phase } = useFeedState();
  const { outline, error, store } = useDrafting(id);
  const desk = useMemo(() => (outline ? { outline, store } : null), [outline, store]);
  const [part, show] = useState<Part>("topics");
  return (
    <DeskContext value={desk}>
      <Dialogs>
        <div className="facilitator board drafting" data-phase-of-room={phase} data-part-shown={part}>
          <page.Header roundTable={roundTable}>
            <StripButtons part={part} show={show} />
          </page.Header>
          {(part === "agenda" || part === "speakers") && <Panel page={page} part={part} show={show} />}
          <ErrorBoundary>{desk && <Paragraphs onChoose={() => show("topics")} />}</ErrorBoundary>
          <main className="board-main">
            {(!desk || error) && <Loading error={error} retry={store.reload} />}
            <ErrorBoundary>{desk && <ChairText page={page} />}</ErrorBoundary>
          </main>
          <DraftingSteps id={id} desk={desk} page={page} />
          <nav className="tabs" aria-label={t("facilitator.tabs")}>
            {TABS.map(([one, icon, label]) => (
              <button key={one} type="button" aria-pressed={part === one} onClick={() => show(one)}>
                <Icon name={icon} />
                {t(label)}
              </button>
            ))}
          </nav>
        </div>
      </Dialogs>
    </DeskContext>
  );
}

/** The list only leads through the text on this page. It changes nothing on other screens. */
function Paragraphs({ onChoose }: { readonly onChoose: () => void }) {
  const { outline } = useDesk();
  const { passages, focus, agreedCount, text } = outline;
  const choose = (id: string): void => {
    onChoose();
    requestAnimationFrame(() => showPassage(id)?.focus({ preventScroll: true }));
  };
  return (
    <nav className="board-side outline" aria-label={t("drafting.paragraphs")}>
      <h2>{progressOf(outline)}</h2>
      <div className="outline-bar" style={{ "--share": agreedCount / passages.length } as CSSProperties} />
      <ol>
        {passages.map((passage) => (
          <li key={passage.id}>
            <button type="button" aria-current={passage === focus && "step"} onClick={() => choose(passage.id)}>
              <span>{t("drafting.paragraph", { number: numberIn(passage) })}</span> <PassageState passage={passage} />
            </button>
          </li>
        ))}
      </ol>
      <Download id={text.id} />
    </nav>
  );
}

function Download({ id }: { readonly id: string }) {
  const [isOpen, setOpen] = useState(false);
  const variables = { id, locale: locale() };
  const { data, error, refetch } = useRoundTableQuery(DraftingFilesDocument, variables, { pause: !isOpen });
  const files = data?.recommendation?.files;
  return (
    <details onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        {t("drafting.download")} <Icon name="down" />
      </summary>
      {files && <Downloads kind="NEGOTIATING_TEXT" files={files} />}
      {isOpen && !files && <Loading error={error} retry={refetch} />}
    </details>
  );
}
