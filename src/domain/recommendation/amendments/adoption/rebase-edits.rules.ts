import { applyEdits, byPlace, countWords, type Edit, hasClauseEnd, isSameEdit } from "../word-edits.rules.js";

/** The edits of a pending amendment in the text that an adopted one has made. */
export interface RebasedEdits {
  /** Empty if the adopted amendment says the same. Contested edits still have the words of their delegation. */
  readonly edits: readonly Edit[];
  /** What the adopted edits contradict; empty if both amendments can apply. */
  readonly contradictions: readonly Contradiction[];
  /** Phrases as they read with both, where fewer than three unchanged words are between the changes. */
  readonly phrasesToRead: readonly string[];
}

/** What an adopted amendment contradicts in a pending one. */
export interface Contradiction {
  /** The number of the adopted amendment; null if the sponsors revised the text. */
  readonly by: number | null;
  /** The phrase for which the two have different words; null if both move the paragraph. */
  readonly phrase: ContradictedPhrase | null;
}

export interface ContradictedPhrase {
  readonly original: string;
  readonly adopted: string;
  readonly proposed: string;
}

export interface AdoptedEdits {
  readonly edits: readonly Edit[];
  /** The number of the adopted amendment; null if the sponsors revised the text. */
  readonly number: number | null;
  /** Whether the chair ruled that the two amendments are alternatives, so that only one can insert words at a place. */
  readonly isAlternative: boolean;
}

/** With fewer unchanged words between two changes, the chair should read how the phrase sounds with both. */
const MIN_WORDS_BETWEEN = 3;

/**
 * Moves the edits of a pending amendment from `text` to the text that the adopted edits make of it.
 *
 * Two changes touch if neither an unchanged word nor the end of a clause is between them. Changes that touch contradict
 * each other, except equal changes, insertions at one place, and a deletion of what the other one has changed.
 */
export function rebaseEdits(text: string, adopted: AdoptedEdits, pending: readonly Edit[]): RebasedEdits {
  const edits: Edit[] = [];
  const contradictions: Contradiction[] = [];
  /** How much longer the new text is up to the current group. */
  let shift = 0;
  for (const group of groupsOf(text, [...adopted.edits, ...pending], 1)) {
    const theirs = adopted.edits.filter((edit) => group.includes(edit));
    const own = pending.filter((edit) => group.includes(edit));
    const open = own.filter((edit) => !isDone(text, edit, adopted.edits));
    const isMoved = own.some((edit) => isOnlyMoved(text, edit, adopted.edits, pending));
    const { from, to } = spanOf(group);
    const [made, wanted] = [excerpt(text, from, to, theirs), excerpt(text, from, to, own)];
    if (isMoved || (made !== wanted && isContradicted(text, { ...adopted, edits: theirs }, open))) {
      const start = from + shift;
      const contested = { by: adopted.number, original: text.slice(from, to).trim(), adopted: made.trim() };
      const edit = { ...own[0]!, from: start, to: start + made.length, text: wanted, contested };
      edits.push(edit);
      contradictions.push(...contradictionsIn([edit]));
    } else if (made !== wanted) {
      for (const edit of open) {
        const start = edit.from + shift + growthOf(theirs.filter((one) => isBefore(one, edit)));
        const inside = theirs.filter((one) => deletes(text, edit, one));
        edits.push({ ...edit, from: start, to: start + edit.to - edit.from + growthOf(inside) });
      }
    }
    shift += growthOf(theirs);
  }
  const phrasesToRead = contradictions.length > 0 ? [] : closePhrases(text, adopted.edits, pending);
  return { edits, contradictions, phrasesToRead };
}

/** Returns what adopted amendments contradict in these edits. */
export function contradictionsIn(edits: readonly Edit[]): Contradiction[] {
  return edits.flatMap(({ text, contested }) => {
    if (!contested) return [];
    const { by, original, adopted } = contested;
    return { by, phrase: { original, adopted, proposed: text.trim() } };
  });
}

/** Groups edits, in the order of the text, that fewer than `words` unchanged words of one clause separate. */
function groupsOf(text: string, edits: readonly Edit[], words: number): Edit[][] {
  const groups: Edit[][] = [];
  let end = 0;
  for (const edit of edits.toSorted(byPlace)) {
    const between = text.slice(end, edit.from);
    if (groups.length === 0 || hasClauseEnd(between) || countWords(between) >= words) groups.push([edit]);
    else groups.at(-1)!.push(edit);
    end = Math.max(end, edit.to);
  }
  return groups;
}

/** Whether the adopted edits have this one, or delete everything that it deletes. */
function isDone(text: string, edit: Edit, adopted: readonly Edit[]): boolean {
  return adopted.some((one) => isSameEdit(one, edit) || (isDeletion(edit) && deletes(text, one, edit)));
}

/** Whether the adopted edits only move the words that this one deletes, and its own amendment does not. */
function isOnlyMoved(text: string, edit: Edit, adopted: readonly Edit[], pending: readonly Edit[]): boolean {
  const words = text.slice(edit.from, edit.to).trim();
  const hasWords = (one: Edit): boolean => one.text.includes(words);
  return isDeletion(edit) && isDone(text, edit, adopted) && adopted.some(hasWords) && !pending.some(hasWords);
}

function isInsertion({ from, to }: Edit): boolean {
  return from === to;
}

function isDeletion(edit: Edit): boolean {
  return !isInsertion(edit) && countWords(edit.text) === 0;
}

/**
 * Whether `one` only deletes words, among them all that `other` changes, or those on both sides of what it inserts.
 */
function deletes(text: string, one: Edit, other: Edit): boolean {
  if (!isDeletion(one) || other.from < one.from || one.to < other.to) return false;
  const isBetweenWords =
    countWords(text.slice(one.from, other.from)) > 0 && countWords(text.slice(other.to, one.to)) > 0;
  return !isInsertion(other) || isBetweenWords;
}

/** For edits that touch: whether some of the pending ones cannot apply together with the adopted ones. */
function isContradicted(text: string, adopted: AdoptedEdits, pending: readonly Edit[]): boolean {
  const deletesAll = adopted.edits.every((one) => pending.some((edit) => deletes(text, edit, one)));
  return !deletesAll && pending.some((edit) => adopted.edits.some((one) => excludes(text, one, edit, adopted)));
}

/** For two edits that touch: whether only one of them can apply. */
function excludes(text: string, one: Edit, other: Edit, { isAlternative }: AdoptedEdits): boolean {
  const isPunctuation = [one, other].some(
    ({ from, to, text: words }) => countWords(text.slice(from, to) + words) === 0,
  );
  if (isInsertion(one) && isInsertion(other)) return (isPunctuation && one.from === other.from) || isAlternative;
  // A comma may change next to a word that changes.
  return !isPunctuation || (one.from < other.to && other.from < one.to);
}

function isBefore(one: Edit, other: Edit): boolean {
  return one.to <= other.from && byPlace(one, other) < 0;
}

function growthOf(edits: readonly Edit[]): number {
  return edits.reduce((sum, { from, to, text }) => sum + text.length - (to - from), 0);
}

type Span = Pick<Edit, "from" | "to">;

function spanOf(edits: readonly Edit[]): Span {
  return { from: Math.min(...edits.map(({ from }) => from)), to: Math.max(...edits.map(({ to }) => to)) };
}

/** Returns how a part of the text reads with some edits in it. */
function excerpt(text: string, from: number, to: number, edits: readonly Edit[]): string {
  const moved = edits.map((edit) => ({ ...edit, from: edit.from - from, to: edit.to - from }));
  return applyEdits(text.slice(from, to), moved);
}

function closePhrases(text: string, adopted: readonly Edit[], pending: readonly Edit[]): string[] {
  const open = pending.filter((edit) => !isDone(text, edit, adopted));
  return groupsOf(text, [...adopted, ...open], MIN_WORDS_BETWEEN).flatMap((group) => {
    const isMixed = group.some((edit) => adopted.includes(edit)) && group.some((edit) => open.includes(edit));
    const isNested = group.some((edit) => open.includes(edit) && adopted.some((one) => deletes(text, edit, one)));
    if (!isMixed || isNested) return [];
    const { from, to } = withNeighbours(text, spanOf(group));
    return excerpt(text, from, to, group).trim();
  });
}

/** Adds the word before and the word after. */
function withNeighbours(text: string, { from, to }: Span): Span {
  const spaceAfter = (index: number): number => {
    const found = text.indexOf(" ", index);
    return found === -1 ? text.length : found;
  };
  return { from: text.lastIndexOf(" ", from - 2) + 1, to: spaceAfter(spaceAfter(to) + 1) };
}
