import type { Tab } from "../../features/delegation/place.js";
import { t } from "../../messages/messages.js";
import { Icon, type IconName } from "../../parts/icon.js";
import type { Layout } from "./use-reading.js";

const TABS: Readonly<Record<Layout, readonly Tab[]>> = {
  phone: ["now", "agenda", "floor"],
  split: ["text", "agenda", "floor", "delegation"],
  whole: ["now", "agenda", "floor", "delegation"],
};
/** Where these have no button, they are reached from another tab, which stays marked. */
const PARENTS: Partial<Record<Tab, Tab>> = { text: "agenda", delegation: "now" };
const ICONS: Partial<Record<Tab, IconName>> = { now: "now", agenda: "list", floor: "speaker" };

interface TabsProps {
  readonly layout: Layout;
  readonly tab: Tab;
  /** Whether something is asked of the delegation. */
  readonly isAsked: boolean;
  readonly go: (tab: Tab) => void;
}

export function Tabs({ layout, tab, isAsked, go }: TabsProps) {
  const current = TABS[layout].includes(tab) ? tab : PARENTS[tab];
  return (
    <nav className="seat-tabs" aria-label={t("delegate.tabs")}>
      {TABS[layout].map((one) => (
        <button
          type="button"
          key={one}
          aria-current={one === current ? "page" : undefined}
          aria-describedby={isAsked && one === "now" && tab !== "now" ? "call" : undefined}
          onClick={() => go(one)}
        >
          {ICONS[one] && <Icon name={ICONS[one]} />}
          {t(`delegate.tab.${one}`)}
        </button>
      ))}
    </nav>
  );
}
