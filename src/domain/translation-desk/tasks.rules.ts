import { hash } from "node:crypto";
import type { Locale, Translations } from "../../platform/graphql/locale.js";
import type { Wording } from "../corrigenda/shown-text.js";
import { PassageKind } from "../translation/translation.enums.js";
import { machinesTranslation, type Passage, personsTranslation } from "../translation/translation.rules.js";
import { TranslationTaskFilter, TranslationTaskState, TranslationUrgency } from "./desk.enums.js";

export interface DeskPassage extends Passage {
  /** Only for a title, a paragraph, an amendment or a proposal. `position`: of the paragraph, or the number of the amendment. */
  readonly inText?: {
    readonly symbol: string;
    readonly versionId: string;
    readonly position: number;
    readonly conformed: readonly Locale[];
    readonly isAdopted?: boolean;
    /** The translations that a correction of the original has outdated. */
    readonly earlier?: Readonly<Partial<Record<Locale, Wording>>>;
    /** For an amendment: a digest of the translations that it changes, by language. */
    readonly bases?: Readonly<Partial<Record<Locale, string>>> | null;
  };
  readonly proposal?: ProposedWords;
}

/** Columns of `Proposal`, with the language of its text and the words that it would replace there now. */
interface ProposedWords {
  readonly paragraphId: string | null;
  readonly startText: string | null;
  readonly startOriginal: string | null;
  readonly textLocale: Locale;
  readonly currentOriginal: string | null;
}

/** Whether the words of a proposal lack a change of its paragraph, which their plain translation would undo. */
export function isOvertaken({ proposal }: DeskPassage): boolean {
  return proposal !== undefined && proposal.startOriginal !== proposal.currentOriginal;
}

/** Returns the languages into which a passage is translated. A proposal needs only that of its text. */
export function targetsOf({ proposal, originalLocale }: DeskPassage, locales: readonly Locale[]): Locale[] {
  return proposal ? [proposal.textLocale] : locales.filter((locale) => locale !== originalLocale);
}

export function needsMachine({ passage, text, machineText }: Task): boolean {
  return text === null && machineText === null && !isOvertaken(passage);
}

/** A passage in one language. */
export interface Task {
  readonly passage: DeskPassage;
  readonly locale: Locale;
  /** The current translation by a person. */
  readonly text: string | null;
  /** When it was saved at the desk, in milliseconds; null if it comes from elsewhere. */
  readonly savedAt: number | null;
  /** A current translation or draft by a machine. */
  readonly machineText: string | null;
  /** Whether readers have a current translation. */
  readonly isReadable: boolean;
}

export function tasksOf(passages: readonly DeskPassage[], locales: readonly Locale[]): Task[] {
  return passages.flatMap((passage) =>
    targetsOf(passage, locales).flatMap((locale) => (isChecked(passage, locale) ? [] : taskOf(passage, locale))),
  );
}

/** A checked translation of a text changes only on the secretariat's page, also if it lacks its title. */
function isChecked({ kind, inText }: DeskPassage, locale: Locale): boolean {
  return kind !== PassageKind.AMENDMENT && inText?.conformed.includes(locale) === true;
}

export function taskOf(passage: DeskPassage, locale: Locale): Task {
  const [person, machine] = [personsTranslation(passage, locale), machinesTranslation(passage, locale)];
  // A text holds its own translations, and drops those that a change outdates.
  const current = passage.inText
    ? passage.typed[locale.toLowerCase() as keyof Translations]
    : !person?.isOutdated && person?.text;
  const text = current || null;
  const machineText = machine && !machine.isOutdated && !isOvertaken(passage) ? machine.text : null;
  const savedAt = text !== null && person?.savedAt ? Date.parse(person.savedAt) : null;
  return {
    passage,
    locale,
    text,
    savedAt,
    machineText,
    isReadable: text !== null || (machineText !== null && !passage.inText),
  };
}

export function stateOf({ text, isReadable }: Task, hasEarlierTranslation: boolean): TranslationTaskState {
  if (isReadable) return text === null ? TranslationTaskState.BY_MACHINE : TranslationTaskState.DONE;
  return hasEarlierTranslation ? TranslationTaskState.OUTDATED : TranslationTaskState.MISSING;
}

export const keyOf = ({ subjectId, part }: Pick<Passage, "subjectId" | "part">, locale: Locale): string =>
  `${subjectId} ${part} ${locale}`;

/** Identifies the words of a passage, so that no translation is saved for others than those that were read. */
export function wordingHashOf({ original, proposal, inText }: DeskPassage, locale: Locale): string {
  // A proposal's wording and an amendment's translation replace the whole paragraph, so they hold only for the one that was read.
  const base = proposal ? proposal.currentOriginal : inText?.bases?.[locale];
  return hash("sha256", JSON.stringify([original, base]), "base64url");
}

/** What decides the place of a task besides the task itself. */
export interface Circumstances {
  /** By `keyOf`. */
  readonly requestCounts: ReadonlyMap<string, number>;
  /** By the id of the agenda item: 0 while it is under discussion, 1 before, 2 afterwards. */
  readonly itemRanks: ReadonlyMap<string, number>;
  /** The languages in which delegates follow the round table. */
  readonly readLocales: readonly Locale[];
}

export function urgencyOf({ passage, locale }: Task, { requestCounts }: Circumstances): TranslationUrgency {
  if (passage.isOnScreen) return TranslationUrgency.ON_SCREEN;
  return requestCounts.has(keyOf(passage, locale)) ? TranslationUrgency.ASKED_FOR : TranslationUrgency.OTHER;
}

/** Returns the tasks that a filter selects, in the order of the queue. */
export function selectTasks(
  tasks: readonly Task[],
  filter: TranslationTaskFilter,
  circumstances: Circumstances,
): Task[] {
  if (filter === TranslationTaskFilter.DONE)
    return tasks.filter(({ savedAt }) => savedAt !== null).sort((a, b) => b.savedAt! - a.savedAt!);
  const open = tasks.filter((task) =>
    filter === TranslationTaskFilter.OPEN ? task.text === null : needsMachine(task),
  );
  return open
    .map((task) => ({ task, place: placeOf(task, circumstances) }))
    .sort((a, b) => comparePlaces(a.place, b.place))
    .map(({ task }) => task);
}

const URGENCIES = Object.values(TranslationUrgency);

function placeOf(task: Task, circumstances: Circumstances): (number | string)[] {
  const { passage, locale, isReadable } = task;
  // An amendment is translated as a change of its paragraph's translation, so the paragraphs of a text come first.
  const isAmendment = passage.kind === PassageKind.AMENDMENT;
  return [
    URGENCIES.indexOf(urgencyOf(task, circumstances)),
    // Nobody can even take a position on a proposal before it is worded.
    Number(!passage.proposal),
    -(circumstances.requestCounts.get(keyOf(passage, locale)) ?? 0) * Number(!passage.isOnScreen),
    Number(!circumstances.readLocales.includes(locale)),
    circumstances.itemRanks.get(passage.agendaItemId) ?? 2,
    Number(isReadable),
    Number(isAmendment),
    waitingSince(passage).getTime(),
    passage.subjectId,
    passage.inText?.position ?? Number(passage.part),
    locale,
  ];
}

function comparePlaces(a: readonly (number | string)[], b: readonly (number | string)[]): number {
  const index = a.findIndex((value, at) => value !== b[at]);
  return index < 0 ? 0 : a[index]! < b[index]! ? -1 : 1;
}

/** Topics, questions of breakouts and polls store no time, but an id begins with that of its creation. */
export function waitingSince({ writtenAt, subjectId }: Passage): Date {
  return writtenAt ?? new Date(parseInt(subjectId.slice(0, 8) + subjectId.slice(9, 13), 16));
}
