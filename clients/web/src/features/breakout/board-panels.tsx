import { useEffect, useRef } from "react";
import { t } from "../../messages/messages.js";
import { Countdown } from "../../parts/countdown.js";
import { ErrorBoundary } from "../../parts/error-boundary.js";
import { Icon } from "../../parts/icon.js";
import { nameOf } from "../../parts/names.js";
import type { WithPageParts } from "../chair/page-parts.js";
import { useRoundTable } from "../chair/round-table-context.js";
import { BreakoutIcon } from "./idea-parts.js";

/** A narrow screen shows one part at a time. A wide one shows topics and ideas, and the others over them. */
export type Part = "topics" | "ideas" | "agenda" | "speakers";

interface PartProps {
  readonly part: Part;
  readonly show: (part: Part) => void;
}

/** The buttons in the strip. The board needs the width that agenda and speakers usually have. */
export function StripButtons({ part, show }: PartProps) {
  const { speaker, agendaItems } = useRoundTable().roundTable;
  const waiting = agendaItems.find(({ state }) => state === "UNDER_DISCUSSION")?.speakersList.queue.length ?? 0;
  const opening = (panel: Part) => ({
    type: "button" as const,
    className: `button is-plain to-panel to-${panel}`,
    "aria-expanded": part === panel,
    onClick: () => show(part === panel ? "topics" : panel),
  });
  return (
    <>
      <button {...opening("agenda")}>
        {t("agenda.title")} <Icon name="down" />
      </button>
      <button {...opening("speakers")}>
        <Icon name="speaker" />
        <span>{speaker ? t("board.speaks", { name: nameOf(speaker.delegation) }) : t("speakers.title")}</span>
        {speaker?.endsAt && <Countdown until={speaker.endsAt} label={t("speakers.left")} />}
        {waiting > 0 && <span className="idea-new">{t("board.queue", { count: waiting })}</span>}
        <Icon name="down" />
      </button>
    </>
  );
}

/** The agenda, or speakers and delegations. It closes on Escape and on a click on the board. */
export function Panel({ page: { Agenda, Speakers, Delegations }, part, show }: PartProps & WithPageParts) {
  const { roundTable } = useRoundTable();
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    panel.current?.focus();
    const onPointer = ({ target }: Event): void => {
      if ((target as Element).closest(".board-main, .board-side")) show("topics");
    };
    const onKey = ({ key, target }: KeyboardEvent): void => {
      if (key !== "Escape" || (target as Element).closest("dialog")) return;
      document.querySelector<HTMLElement>(`.to-${part}`)?.focus();
      show("topics");
    };
    document.addEventListener("pointerdown", onPointer);
    document.addEventListener("keydown", onKey);
    return () => {
      document.removeEventListener("pointerdown", onPointer);
      document.removeEventListener("keydown", onKey);
    };
  }, [part, show]);
  return (
    <div className="board-panel" ref={panel} tabIndex={-1}>
      <ErrorBoundary key={part}>
        {part === "agenda" ? (
          <Agenda roundTable={roundTable} onChoose={() => show("topics")} />
        ) : (
          <>
            {roundTable.state === "OPEN" && <Speakers roundTable={roundTable} />}
            <Delegations roundTable={roundTable} />
          </>
        )}
      </ErrorBoundary>
    </div>
  );
}

export function Tabs({ part, show }: PartProps) {
  const tabs = [
    ["topics", <Icon name="now" />, t("board.topics")],
    ["ideas", <BreakoutIcon name="plus" />, t("board.notGrouped")],
    ["agenda", <Icon name="list" />, t("agenda.title")],
    ["speakers", <Icon name="speaker" />, t("speakers.title")],
  ] as const;
  return (
    <nav className="tabs" aria-label={t("facilitator.tabs")}>
      {tabs.map(([one, icon, label]) => (
        <button key={one} type="button" aria-pressed={part === one} onClick={() => show(one)}>
          {icon}
          {label}
        </button>
      ))}
    </nav>
  );
}
