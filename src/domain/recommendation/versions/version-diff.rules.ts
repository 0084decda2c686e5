import { visibleText } from "../../../platform/kernel/text.js";
import { paragraphNumbers } from "../numbering.rules.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { DiffBudget, type DiffPiece, diffWords } from "../word-diff.rules.js";

/** The difference between two versions of one paragraph. */
export interface ParagraphDifference {
  readonly change: "ADDED" | "REMOVED" | "CHANGED" | "MOVED" | "UNCHANGED";
  readonly isMoved: boolean;
  /** The paragraph in the later version, or in the earlier version if it was removed. */
  readonly paragraph: Paragraph;
  readonly number: string | null;
  readonly formerNumber: string | null;
  readonly pieces: readonly DiffPiece[];
}

/**
 * Compares two versions. Both lists must be in the order of the text. Returns the differences in the order of the later
 * version. A removed paragraph follows its former predecessor. As few paragraphs as possible count as moved.
 */
export function compareVersions(before: readonly Paragraph[], after: readonly Paragraph[]): ParagraphDifference[] {
  const earlierIndexes = new Map(before.map((one, index) => [one.id, index]));
  const laterIds = new Set(after.map(({ id }) => id));
  const unmoved = unmovedIds(
    after.flatMap(({ id }) => (earlierIndexes.has(id) ? [id] : [])),
    earlierIndexes,
  );
  const formerNumbers = paragraphNumbers(before);
  const numbers = paragraphNumbers(after);
  const differences: ParagraphDifference[] = [];
  const budget = new DiffBudget();
  const addRemovedFrom = (start: number): void => {
    for (let index = start; index < before.length && !laterIds.has(before[index]!.id); index += 1)
      differences.push({
        change: "REMOVED",
        isMoved: false,
        paragraph: before[index]!,
        number: null,
        formerNumber: formerNumbers[index]!,
        pieces: [{ op: "DELETE", text: before[index]!.text }],
      });
  };
  addRemovedFrom(0);
  for (const [index, paragraph] of after.entries()) {
    const former = earlierIndexes.get(paragraph.id);
    const number = numbers[index]!;
    if (former === undefined) {
      const pieces: DiffPiece[] = [{ op: "INSERT", text: paragraph.text }];
      differences.push({ change: "ADDED", isMoved: false, paragraph, number, formerNumber: null, pieces });
      continue;
    }
    const isMoved = !unmoved.has(paragraph.id);
    const isChanged =
      visibleText(before[former]!.text) !== visibleText(paragraph.text) || before[former]!.level !== paragraph.level;
    differences.push({
      change: isChanged ? "CHANGED" : isMoved ? "MOVED" : "UNCHANGED",
      isMoved,
      paragraph,
      number,
      formerNumber: formerNumbers[former]!,
      pieces: diffWords(before[former]!.text, paragraph.text, budget),
    });
    addRemovedFrom(former + 1);
  }
  return differences;
}

/** Returns the longest possible selection of ids that are in the same order in both versions. */
export function unmovedIds(ids: readonly string[], earlierIndexes: ReadonlyMap<string, number>): Set<string> {
  const lengths: number[] = [];
  const previous: (number | null)[] = [];
  for (const [index, id] of ids.entries()) {
    let best: number | null = null;
    for (let other = 0; other < index; other += 1) {
      const fits = earlierIndexes.get(ids[other]!)! < earlierIndexes.get(id)!;
      if (fits && (best === null || lengths[other]! > lengths[best]!)) best = other;
    }
    lengths.push(best === null ? 1 : lengths[best]! + 1);
    previous.push(best);
  }
  const unmoved = new Set<string>();
  let at: number | null = lengths.length === 0 ? null : lengths.indexOf(Math.max(...lengths));
  for (; at !== null; at = previous[at]!) unmoved.add(ids[at]!);
  return unmoved;
}
