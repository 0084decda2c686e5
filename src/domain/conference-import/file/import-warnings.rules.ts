import type { Note } from "../../recommendation/reading/read-text.rules.js";
import type { ConferenceFile } from "./conference-file.rules.js";
import { ImportWarningKind } from "./import-warning.enums.js";
import { readFileText } from "./read-file-text.rules.js";

type Item = ConferenceFile["roundTables"][number]["agenda"][number];

const LANGUAGE_NAMES = new Intl.DisplayNames("en", { type: "language" });
const MOST_NOTES = 3;

export interface Warning {
  readonly kind: ImportWarningKind;
  /** An RFC 6901 pointer into the file. */
  readonly path: string;
  /** The titles or refs of what the warning concerns. */
  readonly subjects: readonly string[];
  readonly message: string;
  /** The first places to check in a text, and the number of all. */
  readonly notes?: readonly Note[];
  readonly noteCount?: number;
}

/**
 * Returns warnings about things that a valid file may omit but that will probably be needed later. `formerTitle`: the title of
 * the series, if the file changes it.
 */
export function importWarnings(file: ConferenceFile, formerTitle: string | null): Warning[] {
  const warnings: Warning[] = [];
  const warn = (kind: keyof typeof ImportWarningKind, path: string, message: string, subjects: string[] = []): void =>
    void warnings.push({ kind: ImportWarningKind[kind], path, subjects, message });
  const roles = [...file.staff, ...file.delegations.flatMap(({ delegates }) => delegates)].flatMap(
    (one) => one.roles ?? [],
  );
  if (!roles.some(({ role }) => role === "SECRETARIAT")) {
    const consequence =
      file.state === "PLANNED"
        ? "so nobody can open the conference"
        : "so nobody can close the conference or issue more access codes";
    warn("NO_SECRETARIAT", "/staff", `The file names no SECRETARIAT, ${consequence}.`);
  }
  if (!file.delegations.some(({ kind }) => kind === "MEMBER"))
    warn("NO_MEMBERS", "/delegations", "The file has no member delegation. Add them later with addDelegations.");
  if (file.roundTables.length === 0)
    warn("NO_ROUND_TABLES", "/roundTables", "The file has no round table. Add them later with createRoundTable.");
  const chaired = new Set(roles.flatMap((one) => (one.role === "FACILITATOR" ? [one.roundTable] : [])));
  for (const [index, { ref, code, title, agenda }] of file.roundTables.entries()) {
    const path = `/roundTables/${index}`;
    if (!chaired.has(ref))
      warn("NO_FACILITATOR", path, `${code} has no FACILITATOR. Appoint one before it meets.`, [title]);
    if (agenda.length === 0) warn("NO_AGENDA", `${path}/agenda`, `${code} has no agenda item.`, [title]);
    for (const [item, { recommendations }] of agenda.entries())
      for (const [place, text] of recommendations.entries())
        warnings.push(...textWarnings(text, `${path}/agenda/${item}/recommendations/${place}`));
  }
  const empty = file.delegations.filter(({ delegates }) => delegates.length === 0).map(({ ref }) => ref);
  if (empty.length > 0) {
    const message = `These delegations cannot speak or vote, because they have no delegates: ${named(empty)}.`;
    warn("NO_DELEGATES", "/delegations", message, empty);
  }
  warnings.push(...credentialsWarnings(file));
  if (formerTitle !== null) {
    const { code, title } = file.series;
    const message = `The series ${code} changes its title from “${formerTitle}” to “${title}”. Earlier editions keep theirs.`;
    warn("SERIES_RENAMED", "/series/title", message, [formerTitle, title]);
  }
  return warnings;
}

/** Returns a warning if members cannot vote because their credentials are pending, which is the default of a file. */
export function credentialsWarnings({ conference, delegations, state }: ConferenceFile): Warning[] {
  if (!conference.requiresCredentials || state === "CLOSED") return [];
  const subjects = delegations
    .filter(({ kind, credentials }) => kind === "MEMBER" && credentials === "PENDING")
    .map(({ ref }) => ref);
  if (subjects.length === 0) return [];
  const message = `These delegations cannot vote, because their credentials are pending: ${named(subjects)}. After the import, the secretariat can accept them with acceptCredentials, or with “Accept credentials” in the web app.`;
  return [{ kind: ImportWarningKind.CREDENTIALS_PENDING, path: "/delegations", subjects, message }];
}

function textWarnings(recommendation: Item["recommendations"][number], path: string): Warning[] {
  const { isDivided, unmatched, notes: all } = readFileText(recommendation);
  const { title } = recommendation;
  const warning = { kind: ImportWarningKind.TEXT_UNCLEAR, path, subjects: [title] };
  const name = `The text “${title}”`;
  if (!isDivided && unmatched.length === 0)
    return [{ ...warning, message: `${name} becomes one paragraph, because it has too many.` }];
  const ofLanguages = unmatched.map((language) => ({
    kind: ImportWarningKind.TRANSLATION_UNCHECKED,
    path: `${path}/texts/${language}`,
    subjects: [title, language.toUpperCase()],
    message: `${name} has another number of paragraphs in ${LANGUAGE_NAMES.of(language)} than in its original, so that translation is not checked. Correct the file, or use fileTranslation later.`,
  }));
  if (all.length === 0) return ofLanguages;
  const notes = all.slice(0, MOST_NOTES);
  const more = all.length > MOST_NOTES ? ` There are ${all.length - MOST_NOTES} more such places.` : "";
  const message = `${name} needs a check. ${notes.map((note) => note.message).join(" ")}${more}`;
  return [{ ...warning, message, notes, noteCount: all.length }, ...ofLanguages];
}

export function agendaItemsOf(file: ConferenceFile): Item[] {
  return file.roundTables.flatMap(({ agenda }) => agenda);
}

export function recommendationsOf(file: ConferenceFile): Item["recommendations"] {
  return agendaItemsOf(file).flatMap(({ recommendations }) => recommendations);
}

function named(refs: readonly string[]): string {
  const shown = refs.slice(0, 10).join(", ");
  return refs.length > 10 ? `${shown} and ${refs.length - 10} more` : shown;
}
