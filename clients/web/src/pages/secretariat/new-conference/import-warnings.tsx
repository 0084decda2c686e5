import type { ReactNode } from "react";
import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { withEnglish } from "../../../parts/failure.js";
import type { Warning } from "./use-conference-import.js";

interface ImportWarningsProps {
  readonly warnings: readonly Warning[];
  /** Returns what leads to the place where the reader can act. */
  readonly wayOut: (warning: Warning) => ReactNode;
}

/** The warnings about a conference file. Those about round tables have one line for each kind. */
export function ImportWarnings({ warnings, wayOut }: ImportWarningsProps) {
  const groups = new Map<string, Warning[]>();
  for (const warning of warnings) {
    const key = warning.kind === "TEXT_UNCLEAR" ? warning.path : warning.kind;
    groups.set(key, [...(groups.get(key) ?? []), warning]);
  }
  if (groups.size === 0) return null;
  return (
    <ul className="notice is-warning import-warnings" aria-label={t("warning.title")}>
      {[...groups].map(([key, group]) => (
        <li key={key}>
          <span>{sentenceOf(group)}</span> {wayOut(group[0]!)}
        </li>
      ))}
    </ul>
  );
}

function sentenceOf(group: readonly Warning[]): ReactNode {
  const { kind, message } = group[0]!;
  const subjects = group.flatMap((warning) => warning.subjects);
  if (kind === "SERIES_RENAMED") return t("warning.SERIES_RENAMED", { former: subjects[0]!, title: subjects[1]! });
  if (kind === "NO_DELEGATES" || kind === "CREDENTIALS_PENDING")
    return t(`warning.${kind}`, { count: subjects.length });
  // Only the server's sentence says what is unclear.
  if (kind === "TEXT_UNCLEAR") return withEnglish(t("warning.TEXT_UNCLEAR", { title: subjects[0]! }), message);
  return t(`warning.${kind}`, { names: list(subjects) });
}
