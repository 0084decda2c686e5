import "./desk-navigation.css";
import { Link } from "wouter";
import { t } from "../../messages/messages.js";
import type { DeskGroup, DeskPage } from "./desk-pages.js";

export interface DeskNavigationProps {
  readonly conferenceId: string;
  readonly groups: readonly DeskGroup[];
  readonly current: DeskPage;
}

/** The groups of the secretariat's pages, for the header. */
export function GroupLinks({ conferenceId, groups, current }: DeskNavigationProps) {
  return (
    <nav className="desk-groups" aria-label={t("desk.pages")}>
      {groups.map(({ label, pages }) => (
        <Link
          key={label}
          href={`/conference/${conferenceId}/${pages[0]!.path}`}
          aria-current={pages.includes(current) ? "true" : undefined}
        >
          {t(label)}
        </Link>
      ))}
    </nav>
  );
}

/** The pages of the current group, below the header; nothing if it has only one. */
export function PageLinks({ conferenceId, groups, current }: DeskNavigationProps) {
  const group = groups.find(({ pages }) => pages.includes(current));
  if (!group || group.pages.length === 1) return null;
  return (
    <nav className="desk-pages" aria-label={t(group.label)}>
      {group.pages.map((page) => (
        <Link
          key={page.path}
          href={`/conference/${conferenceId}/${page.path}`}
          aria-current={page === current ? "page" : undefined}
        >
          {t(page.label)}
        </Link>
      ))}
    </nav>
  );
}
