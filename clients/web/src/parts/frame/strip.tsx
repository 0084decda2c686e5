import { createContext, type ReactNode, useContext } from "react";
import { Link } from "wouter";
import { language, LANGUAGE_NAMES, t } from "../../messages/messages.js";
import logo from "../../style/favicon.svg";
import { Languages } from "./languages.js";
import { Menu } from "../menu.js";

/** A menu that every header shows after its title. Only visitors of the demo have one. */
export const StripMenu = createContext<ReactNode>(null);

interface StripProps {
  /** Where the user is: a conference or a round table. Without it, the strip shows the name of the product. */
  readonly title?: string | undefined;
  /** Stands below the title, and is never cut. */
  readonly note?: string | null | undefined;
  /** A short word beside the title. */
  readonly tag?: ReactNode;
  /** What can be done with the thing that the title names. */
  readonly titleMenu?: ReactNode;
  /** Whether `children` contain the secretariat's navigation, which needs a second line on narrow screens. */
  readonly hasGroups?: boolean;
  readonly children?: ReactNode;
}

/**
 * The header of every page but the hall screen. The sign-in page loads it, so it must not import the GraphQL client.
 * clients/web/index.html shows the same header until the scripts have loaded.
 */
export function Strip({ title = "Rotunda", note, tag, titleMenu, hasGroups, children }: StripProps) {
  return (
    <header className={hasGroups ? "strip has-groups" : "strip"}>
      <div className="strip-place">
        <Link className="strip-home" href="/">
          <img className="logo" src={logo} alt={t("page.home")} />
        </Link>
        {note ? (
          <div className="strip-lines">
            <span dir="auto">{title}</span>
            <small>{note}</small>
          </div>
        ) : (
          <span dir="auto">{title}</span>
        )}
        {tag && <b className="strip-tag">{tag}</b>}
        {titleMenu}
      </div>
      {useContext(StripMenu)}
      {children}
    </header>
  );
}

/** The header for somebody who is not signed in. `children` are a tag beside the name of the product. */
export function VisitorStrip({ children }: { readonly children?: ReactNode }) {
  return (
    <Strip tag={children}>
      <Menu label={LANGUAGE_NAMES[language()]}>
        <Languages />
      </Menu>
    </Strip>
  );
}
