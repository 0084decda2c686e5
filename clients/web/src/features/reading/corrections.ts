import type { ParagraphKind, ParagraphLevel } from "../../api/generated/types.js";

/** What the author has said about the paragraph that begins on a line of the typed text. */
export interface Correction {
  readonly line: number;
  readonly kind?: ParagraphKind;
  readonly level?: ParagraphLevel;
  readonly isOmitted?: boolean;
}

/** `start` is how the line begins. It shows whether a stored correction still belongs to the text. */
interface Stored extends Correction {
  readonly start: string;
}

/** As the server counts lines: with the manual line breaks and page breaks. */
const LINE_END = /[\n\v\f\u0085\u2028\u2029]/;
const startOf = (line: string | undefined): string | undefined => line?.slice(0, 80);

/** Returns the corrections in a draft that belong to this text, the latest last. */
export function correctionsIn(draft: string, text: string): Correction[] {
  if (draft === "") return [];
  const lines = text.split(LINE_END);
  return (JSON.parse(draft) as Stored[]).flatMap(({ start, ...one }) =>
    startOf(lines[one.line - 1]) === start ? [one] : [],
  );
}

export function draftOf(corrections: readonly Correction[], text: string): string {
  const lines = text.split(LINE_END);
  const stored = corrections.map((one) => ({ ...one, start: startOf(lines[one.line - 1]) }));
  return stored.length === 0 ? "" : JSON.stringify(stored);
}

/** Merges corrections by line. A later kind overrules earlier ones, so only a correction of the kind moves to the end. */
export function withCorrections(corrections: readonly Correction[], added: readonly Correction[]): Correction[] {
  const byLine = new Map(corrections.map((one) => [one.line, one]));
  for (const one of added) {
    const earlier = byLine.get(one.line);
    if (one.kind) byLine.delete(one.line);
    byLine.set(one.line, { ...earlier, ...one });
  }
  return [...byLine.values()];
}

/** Moves the corrections with their lines when the text changes. Those of deleted lines end. */
export function followEdit(corrections: readonly Correction[], before: string, after: string): Correction[] {
  const [old, now] = [before.split(LINE_END), after.split(LINE_END)];
  const shorter = Math.min(old.length, now.length);
  let [start, end] = [0, 0];
  while (start < shorter && old[start] === now[start]) start += 1;
  while (start + end < shorter && old.at(-1 - end) === now.at(-1 - end)) end += 1;
  const places = new Map<string, number[]>();
  for (let index = now.length - end - 1; index >= start; index -= 1) {
    if (!places.has(now[index]!)) places.set(now[index]!, []);
    places.get(now[index]!)!.push(index);
  }
  const moved = new Map<number, number | undefined>();
  for (let index = start; index < old.length - end; index += 1) moved.set(index, places.get(old[index]!)?.pop());
  // The lines that the user types in. Both halves of a divided line keep its correction.
  const isTyping = old.length - end - start <= 2 && now.length - end - start <= 3;
  const typedIn = isTyping ? [...places].flatMap(([line, left]) => (line.trim() === "" ? [] : left)) : [];
  typedIn.sort((one, other) => one - other);
  return corrections.flatMap((one) => {
    const index = one.line - 1;
    if (index < start) return [one];
    if (index >= old.length - end) return [{ ...one, line: one.line + now.length - old.length }];
    const place = moved.get(index);
    if (place !== undefined) return [{ ...one, line: place + 1 }];
    // New words must not be left out because earlier ones were.
    return index === start && !one.isOmitted ? typedIn.map((at) => ({ ...one, line: at + 1 })) : [];
  });
}

export interface Corrected {
  readonly text: string;
  readonly corrections: readonly Correction[];
}

/** Adds paragraphs with their corrections at the end, or before the paragraph that begins at the character `at`. */
export function withParagraphs({ text, corrections }: Corrected, added: Corrected, at?: number): Corrected {
  const before = at === undefined ? `${text.trimEnd()}\n\n` : text.slice(0, at);
  const after = at === undefined ? "" : `\n\n${text.slice(at)}`;
  const [first, count] = [before.split(LINE_END).length, added.text.split(LINE_END).length + 1];
  return {
    text: before + added.text + after,
    corrections: [
      ...corrections.map((one) => (one.line < first ? one : { ...one, line: one.line + count })),
      ...added.corrections.map((one) => ({ ...one, line: one.line + first - 1 })),
    ],
  };
}
