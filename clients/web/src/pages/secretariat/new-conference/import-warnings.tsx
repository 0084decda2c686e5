import type { ReactNode } from "react";
import { t } from "../../../messages/messages.js";
import type { Warning } from "./use-conference-import.js";
import { warningSentence } from "./warning-sentence.js";

interface ImportWarningsProps {
  readonly warnings: readonly Warning[];
  /** Returns what leads to the place where the reader can act. */
  readonly wayOut: (warning: Warning) => ReactNode;
}

/** The warnings about a conference file. Those about round tables have one line for each kind. */
export function ImportWarnings({ warnings, wayOut }: ImportWarningsProps) {
  const groups = new Map<string, Warning[]>();
  for (const warning of warnings) {
    const key =
      warning.kind === "TEXT_UNCLEAR" || warning.kind === "TRANSLATION_UNCHECKED" ? warning.path : warning.kind;
    groups.set(key, [...(groups.get(key) ?? []), warning]);
  }
  if (groups.size === 0) return null;
  return (
    <ul className="notice is-warning import-warnings" aria-label={t("warning.title")}>
      {[...groups].map(([key, group]) => (
        <li key={key}>
          <span>{warningSentence(group)}</span> {wayOut(group[0]!)}
        </li>
      ))}
    </ul>
  );
}
