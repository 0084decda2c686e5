import { type ReactNode, useState } from "react";
import { Link, useLocation } from "wouter";
import { tryToStore } from "../../api/try-to-store.js";
import type { FeedState } from "../../live/round-table-feed.js";
import { t } from "../../messages/messages.js";
import { useApp, useFeed, useFeedState, useTimes } from "../app-context.js";
import { type Guide, guideAddress } from "../guides.js";
import { Icon } from "../icon.js";
import { Languages } from "./languages.js";
import { Menu } from "../menu.js";
import { Strip } from "./strip.js";
import { useSignOut } from "./use-sign-out.js";

interface StatusStripProps {
  readonly title: string;
  readonly note?: string | null;
  readonly titleMenu?: ReactNode;
  /** The role or the delegation of the user. */
  readonly who: string;
  /** Stand before the person's menu. They must lead to the guide, because the menu then does not. */
  readonly tools?: ReactNode;
  /** The first entries of the person's menu. */
  readonly menuEntries?: ReactNode;
  /** For a page that has no bell. */
  readonly notices?: MenuNotices;
  readonly children?: ReactNode;
}

/** The notices as a part of the person's menu, from `useMenuNotices()`. */
export interface MenuNotices {
  readonly count: ReactNode;
  readonly entry: ReactNode;
  /** Stands outside of the menu, which hides its content when it closes. */
  readonly dialog: ReactNode;
}

/**
 * The bar at the top: which page this is, whether the data is up to date and who is signed in. Its height never changes, so
 * nothing below it moves.
 */
export function StatusStrip(props: StatusStripProps) {
  const { title, note, titleMenu, who, tools, menuEntries, notices, children } = props;
  const label = (
    <>
      {/* Beside tools, the word would leave a phone no room for the title. */}
      {tools ? (
        <span className="menu-person">
          <Icon name="person" />
          <span>{who}</span>
        </span>
      ) : (
        who
      )}
      {notices?.count}
    </>
  );
  return (
    <Strip title={title} note={note} titleMenu={titleMenu}>
      <ConnectionState />
      {children}
      {tools}
      <AccountMenu who={label} guide={tools ? null : "delegate"} foldsLanguages={Boolean(tools)}>
        {menuEntries}
        {notices?.entry}
      </AccountMenu>
      {notices?.dialog}
    </Strip>
  );
}

interface AccountMenuProps {
  readonly who: ReactNode;
  /** Null if the page has its own link to a guide. */
  readonly guide?: Guide | null;
  /** Whether the four languages stand behind one entry. */
  readonly foldsLanguages?: boolean;
  /** Stands above the choices. */
  readonly children?: ReactNode;
}

/** The guide, the language, the colours, the other meetings, and signing out. */
export function AccountMenu({ who, guide = "delegate", foldsLanguages, children }: AccountMenuProps) {
  const [, navigate] = useLocation();
  // The next user of this tab starts with their own round tables, not with this page.
  const { signOut, question } = useSignOut(() => navigate("/"));
  return (
    <>
      <Menu label={who}>
        {children}
        {guide && (
          // In another tab, so that the meeting stays open.
          <a className="button" href={guideAddress(guide)} target="_blank" rel="noreferrer">
            {t("page.guide")}
          </a>
        )}
        <Link className="button" href="/search">
          {t("page.search")}
        </Link>
        {foldsLanguages ? (
          <details>
            <summary className="button is-wide">{t("page.languages")}</summary>
            <Languages />
          </details>
        ) : (
          <Languages />
        )}
        <ThemeButton />
        <Link className="button" href="/">
          {t("page.toLobby")}
        </Link>
        <Link className="button" href="/my-data">
          {t("page.ownData")}
        </Link>
        <button type="button" className="button" data-leaves onClick={signOut}>
          {t("page.signOut")}
        </button>
      </Menu>
      {question}
    </>
  );
}

/** Switches between dark and light. Until it is used, the page follows the device. */
function ThemeButton() {
  const isDark = (): boolean =>
    (document.documentElement.dataset["theme"] ??
      (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light")) === "dark";
  const [dark, setDark] = useState(isDark);
  const change = (): void => {
    const theme = dark ? "light" : "dark";
    document.documentElement.dataset["theme"] = theme;
    tryToStore(localStorage, "rotunda.theme", theme);
    setDark(!dark);
  };
  return (
    <button type="button" className="button" onClick={change}>
      {t(dark ? "page.light" : "page.dark")}
    </button>
  );
}

function ConnectionState() {
  const state = useFeedState();
  const feed = useFeed();
  const { clock } = useApp();
  const at = useTimes().clock(clock.now() - (performance.now() - state.upToDateUntil));
  if (state.ended) return <Ended reason={state.ended} restart={() => feed.restart()} />;
  return (
    <p className="connection" data-phase={state.phase} role="status">
      <i aria-hidden="true" />
      {state.phase === "behind" ? t("connection.behind", { at }) : t(`connection.${state.phase}`)}
    </p>
  );
}

function Ended({
  reason,
  restart,
}: {
  readonly reason: NonNullable<FeedState["ended"]>;
  readonly restart: () => void;
}) {
  const { session } = useApp();
  if (reason === "UNAUTHENTICATED")
    return (
      <p className="connection" data-phase="ended" role="alert">
        {t("connection.signInAgain")}
        <button type="button" className="button is-small" onClick={() => session.clear()}>
          {t("signIn.enter")}
        </button>
      </p>
    );
  return (
    <p className="connection" data-phase="ended" role="alert">
      {t(reason === "REVOKED" || reason === "NOT_FOUND" ? "connection.notAdmitted" : "connection.ended")}
      <button type="button" className="button is-small" onClick={restart}>
        {t("page.tryAgain")}
      </button>
    </p>
  );
}
