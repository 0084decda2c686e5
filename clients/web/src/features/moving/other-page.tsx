import "./moving.css";
import { use } from "react";
import { OtherPageContext } from "./other-page-context.js";

interface OtherPageProps {
  readonly words: string;
  readonly label: string;
  /** Whether the other page waits for the user. */
  readonly isAsked?: boolean;
}

/** The line that leads to the other of the two pages. */
export function OtherPage({ words, label, isAsked = false }: OtherPageProps) {
  const change = use(OtherPageContext);
  if (!change) return null;
  return (
    <div className="own-seat" data-asked={isAsked || undefined}>
      <p role="status">{words}</p>
      <button type="button" className="button is-small" onClick={change}>
        {label}
      </button>
    </div>
  );
}
