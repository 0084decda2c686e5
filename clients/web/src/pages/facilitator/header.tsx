import { ActionButtons, ActionMenu } from "../../features/chair/action-menu.js";
import { action } from "../../features/chair/actions.js";
import { useProgress } from "../../features/chair/progress.js";
import { useRoundTable } from "../../features/chair/round-table-context.js";
import { useOpening } from "../../features/chair/use-opening.js";
import { useMenuNotices } from "../../features/notices/bell.js";
import { t } from "../../messages/messages.js";
import { guideAddress } from "../../parts/guides.js";
import { Icon } from "../../parts/icon.js";
import { Menu } from "../../parts/menu.js";
import { StatusStrip } from "../../parts/frame/status-strip.js";
import { Finder } from "./finder.js";
import { useMeetingActions, useOwnActions } from "./meeting/meeting-actions.js";
import { ShortcutsDialog, useShortcuts } from "./shortcuts.js";

const FINDER_KEYS = /Mac|iPad/.test(navigator.userAgent) ? "⌘K" : "Ctrl+K";

/** The meeting with its menu, the search for an action, help, and the user. */
export function Header() {
  const { roundTable, mayPreside, item } = useRoundTable();
  const { stage, situation } = useProgress();
  const isAtEnd = roundTable.state === "CLOSED" || (roundTable.state !== "SCHEDULED" && !situation.hasNextItem);
  const opening = useOpening();
  const find = opening(Finder, {});
  useShortcuts(find);
  const help = (
    <span className="menu-person">
      <b className="icon help-sign" aria-hidden="true">
        ?
      </b>
      <span>{t("page.guide")}</span>
    </span>
  );
  const tools = (
    <>
      <button type="button" className="finder-button" aria-keyshortcuts="Control+K Meta+K" onClick={find}>
        <Icon name="search" />
        <span>{t("finder.title")}</span>
        <kbd aria-hidden="true">{FINDER_KEYS}</kbd>
      </button>
      <Menu label={help}>
        {() => (
          <>
            <a
              className="button is-plain"
              href={guideAddress("chair", item ? stage : isAtEnd ? "end-the-meeting" : "open-the-meeting")}
              target="_blank"
              rel="noreferrer"
            >
              {t("help.step")}
            </a>
            <a className="button is-plain" href={guideAddress("manual")} target="_blank" rel="noreferrer">
              {t("help.manual")}
            </a>
            <ActionButtons actions={[action("shortcuts", null, opening(ShortcutsDialog, {}))]} />
          </>
        )}
      </Menu>
    </>
  );
  return (
    <StatusStrip
      title={roundTable.title}
      titleMenu={<ActionMenu subject={t("menu.meeting")} actions={useMeetingActions()} />}
      who={t(mayPreside ? "facilitator.presiding" : "facilitator.staff")}
      tools={tools}
      menuEntries={<ActionButtons actions={useOwnActions()} />}
      notices={useMenuNotices(roundTable.conference.id)}
    />
  );
}
