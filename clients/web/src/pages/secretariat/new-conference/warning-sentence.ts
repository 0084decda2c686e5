import { list } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { enumLabel } from "../../../parts/forms/action.js";
import type { Warning } from "./use-conference-import.js";

/** Returns what warnings of one kind say together. */
export function warningSentence(group: readonly Warning[]): string {
  const { kind } = group[0]!;
  const subjects = group.flatMap((warning) => warning.subjects);
  if (kind === "SERIES_RENAMED") return t("warning.SERIES_RENAMED", { former: subjects[0]!, title: subjects[1]! });
  if (kind === "NO_DELEGATES" || kind === "CREDENTIALS_PENDING")
    return t(`warning.${kind}`, { count: subjects.length });
  if (kind === "TRANSLATION_UNCHECKED")
    return t(`warning.${kind}`, { title: subjects[0]!, language: enumLabel("language", subjects[1]!) });
  if (kind === "TEXT_UNCLEAR")
    return [t("warning.TEXT_UNCLEAR", { title: subjects[0]! }), ...placesToCheck(group[0]!)].join(" ");
  return t(`warning.${kind}`, { names: list(subjects) });
}

function placesToCheck({ notes, noteCount }: Warning): string[] {
  if (!notes) return [t("warning.undivided")];
  const places = notes.flatMap(({ kind, line, typed, label }) =>
    kind === "OMITTED" ? [] : [t("warning.line", { line }), t(`reading.note.${kind}`, { typed, label: label ?? "" })],
  );
  const count = (noteCount ?? 0) - notes.length;
  return count > 0 ? [...places, t("warning.morePlaces", { count })] : places;
}
