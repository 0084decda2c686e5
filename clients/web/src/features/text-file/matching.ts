/** A paragraph of a translated file. It belongs to the paragraph of the original that has the same place; "" is a gap. */
export interface Matched {
  readonly label: string | null;
  readonly text: string;
}

export const STEPS = ["join", "divide", "gap", "omit"] as const;
export type Step = (typeof STEPS)[number];

const GAP: Matched = { label: null, text: "" };

/** Returns the paragraphs after a step on one of them; null if it would change nothing. `cursor` is a place in its text. */
export function afterStep(all: readonly Matched[], index: number, step: Step, cursor: number): Matched[] | null {
  const [own, next] = all.slice(index, index + 2);
  if (!own) return null;
  if (step === "omit") return spliced(all, index, 1, []);
  if (step === "gap") return spliced(all, index, 0, [GAP]);
  if (step === "join")
    return next ? spliced(all, index, 2, [{ ...own, text: `${own.text} ${next.text}`.trim() }]) : null;
  const [first, second] = [own.text.slice(0, cursor).trim(), own.text.slice(cursor).trim()];
  return first && second
    ? spliced(all, index, 1, [
        { ...own, text: first },
        { label: null, text: second },
      ])
    : null;
}

/** Like `splice` on a copy. A place beyond the end gets gaps before it. */
export function spliced(all: readonly Matched[], index: number, count: number, added: readonly Matched[]): Matched[] {
  return [...Array.from({ length: index }, (_, at) => all[at] ?? GAP), ...added, ...all.slice(index + count)];
}
