import { AmendmentKind } from "../amendments/amendment.enums.js";
import { applyChanges } from "../amendments/adoption/apply-amendment.rules.js";
import { type AmendmentChange, paragraphsWrittenBy } from "../amendments/change.rules.js";
import { indexOf } from "../amendments/paragraph-index.rules.js";
import { ParagraphKind } from "../paragraphs/paragraph.enums.js";
import type { Paragraph } from "../paragraphs.rules.js";

/** What the adoption of one amendment does to the order of the paragraphs. */
export interface Placements {
  readonly deletedIds: readonly string[];
  readonly runs: readonly Run[];
}

/** The paragraphs that an amendment adds or moves between two neighbours of the present text. */
export interface Run {
  /** The paragraph before them; null at the start of the text. */
  readonly afterId: string | null;
  readonly rows: readonly PlacedRow[];
}

export interface PlacedRow {
  /** At its new place. */
  readonly paragraph: Paragraph;
  /** The change that adds it, and which of its paragraphs it is; null if it is moved. */
  readonly added: { readonly change: AmendmentChange; readonly index: number } | null;
}

/** Applies the changes of one amendment as its adoption does, so that the two cannot disagree about a place. */
export function placementsOf(paragraphs: readonly Paragraph[], changes: readonly AmendmentChange[]): Placements {
  if (changes.every(({ kind }) => kind === AmendmentKind.REPLACE)) return { deletedIds: [], runs: [] };
  const after = applyChanges(paragraphs, changes);
  const additions = new Map(
    changes
      .filter(({ kind }) => kind === AmendmentKind.ADD)
      .flatMap((change) => paragraphsWrittenBy(change).map(({ id }, index) => [id, { change, index }] as const)),
  );
  const present = indexOf(paragraphs);
  const rows = after.flatMap((paragraph): PlacedRow | [] => {
    const [added, before] = [additions.get(paragraph.id) ?? null, present.get(paragraph.id)];
    // A paragraph that is neither added nor present is split off, and stays in the brackets of its first part.
    return added || (before && before.place !== paragraph.place) ? { paragraph, added } : [];
  });
  const remaining = new Set(after.map(({ id }) => id));
  const runs = Map.groupBy(rows, ({ paragraph }) => idBefore(paragraphs, paragraph));
  return {
    deletedIds: paragraphs.filter(({ id }) => !remaining.has(id)).map(({ id }) => id),
    runs: [...runs].map(([afterId, own]) => ({ afterId, rows: own })),
  };
}

function idBefore(paragraphs: readonly Paragraph[], { kind, place }: Paragraph): string | null {
  const present = indexOf(paragraphs);
  const ofPreamble = kind === ParagraphKind.OPERATIVE ? present.before(ParagraphKind.PREAMBULAR, [Infinity]) : null;
  return (present.before(kind, place) ?? ofPreamble)?.id ?? null;
}
