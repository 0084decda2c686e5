import "./moving.css";
import { use } from "react";
import { OtherPageContext } from "./other-page-context.js";

interface OtherPageProps {
  readonly words: string;
  /** Follows the words. Screen readers do not read it out when it changes. */
  readonly note?: string | null;
  readonly label: string;
  /** Whether the other page waits for the user. */
  readonly isAsked?: boolean;
}

/** The line that leads to the other of the two pages. */
export function OtherPage({ words, note, label, isAsked = false }: OtherPageProps) {
  const change = use(OtherPageContext);
  if (!change) return null;
  return (
    <div className="own-seat" data-asked={isAsked || undefined}>
      <p>
        <span role="status">{words}</span> {note && <span className="quiet">{note}</span>}
      </p>
      <button type="button" className="button is-small" onClick={change}>
        {label}
      </button>
    </div>
  );
}
