import type { ParagraphKind } from "../paragraphs/paragraph.enums.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { comparePlaces, type Place } from "../place.rules.js";
import { parentIndexes } from "../structure.rules.js";

/** Looks up paragraphs without a pass through the text. One adoption does this for up to a thousand pending changes. */
class ParagraphIndex {
  private readonly byId: ReadonlyMap<string, Paragraph>;
  private readonly byKind: ReadonlyMap<ParagraphKind, readonly Paragraph[]>;
  private readonly parents: ReadonlyMap<Paragraph, Paragraph | undefined>;

  constructor(paragraphs: readonly Paragraph[]) {
    this.byId = new Map(paragraphs.map((one) => [one.id, one]));
    this.byKind = Map.groupBy(paragraphs, ({ kind }) => kind);
    this.parents = new Map(parentIndexes(paragraphs).map((at, index) => [paragraphs[index]!, paragraphs[at ?? -1]]));
  }

  get(id: string | null): Paragraph | undefined {
    return id === null ? undefined : this.byId.get(id);
  }

  parentOf(paragraph: Paragraph): Paragraph | undefined {
    return this.parents.get(paragraph);
  }

  /** Returns the last paragraph of a kind before a place, other than `exceptId`. */
  before(kind: ParagraphKind, place: Place, exceptId: string | null = null): Paragraph | undefined {
    const rows = this.byKind.get(kind) ?? [];
    let [low, high] = [0, rows.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (comparePlaces(rows[middle]!.place, place) < 0) low = middle + 1;
      else high = middle;
    }
    return rows[low - 1]?.id === exceptId ? rows[low - 2] : rows[low - 1];
  }
}

const known = new WeakMap<readonly Paragraph[], ParagraphIndex>();

export function indexOf(paragraphs: readonly Paragraph[]): ParagraphIndex {
  if (!known.has(paragraphs)) known.set(paragraphs, new ParagraphIndex(paragraphs));
  return known.get(paragraphs)!;
}
