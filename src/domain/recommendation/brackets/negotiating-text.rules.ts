import type { Locale } from "../../../platform/graphql/locale.js";
import { type AmendmentChange, byAmendment } from "../amendments/change.rules.js";
import { indexOf } from "../amendments/paragraph-index.rules.js";
import { withoutTitle } from "../amendments/title.rules.js";
import { ParagraphKind, type ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Paragraph } from "../paragraphs.rules.js";
import { comparePlaces } from "../place.rules.js";
import { depthOf } from "../structure.rules.js";
import { type Brackets, bracketsIn } from "./brackets.rules.js";
import { type PlacedRow, placementsOf, type Run } from "./placements.rules.js";
import { type OpenChanges, type Translation, type Wording, Wordings } from "./wordings.rules.js";

/** A paragraph of the negotiating text. Amendments are given by their numbers. */
export interface Row extends Brackets {
  readonly key: string;
  /** The keys of equal proposals that share this row. In another language, they can have rows of their own. */
  readonly sameKeys: readonly string[];
  readonly kind: "CURRENT" | "ADDED" | "MOVED_HERE" | "TITLE";
  readonly paragraphId: string | null;
  readonly anchorId: string;
  readonly level: ParagraphLevel;
  readonly locale: Locale;
  readonly proposedBy: readonly number[];
  readonly deletedBy: readonly number[];
  readonly movedBy: readonly number[];
  readonly untranslated: readonly number[];
}

/** Returns a text with all that its open amendments propose. `text` has the title (see `withTitle()`). */
export function negotiatingText(
  text: readonly Paragraph[],
  original: OpenChanges,
  translation: Translation | null,
): { readonly title: Row; readonly paragraphs: Row[] } {
  const paragraphs = withoutTitle(text);
  const wordings = new Wordings(original, translation);
  const amendments = [...byAmendment(original.changes.filter(({ parentId }) => parentId === null))];
  const placed = amendments.map(([number, changes]) => ({ number, ...placementsOf(paragraphs, changes) }));
  const proposals = placed.flatMap(({ number, runs }) =>
    runs.map((run) => ({ ...run, number, wordings: wordingsOf(paragraphs, wordings, run, number) })),
  );
  const deletions = numbersById(placed.map(({ number, deletedIds }) => [number, deletedIds]));
  const moves = numbersById(proposals.map(({ number, rows }) => [number, rows.map(({ paragraph }) => paragraph.id)]));
  const byGap = Map.groupBy(proposals, ({ afterId }) => afterId);
  const firstId = paragraphs[0]!.id;
  const proposedAfter = (id: string | null): Row[] => proposedRows(byGap.get(id) ?? [], id ?? firstId);
  const present = (paragraph: Paragraph): Row => ({
    ...wordsOf([wordings.ofPresent(paragraph)]),
    key: paragraph.id,
    sameKeys: [],
    kind: "CURRENT",
    paragraphId: paragraph.id,
    anchorId: paragraph.id,
    level: paragraph.level,
    proposedBy: [],
    deletedBy: deletions.get(paragraph.id) ?? [],
    movedBy: moves.get(paragraph.id) ?? [],
  });
  return {
    title: { ...present(text.at(-1)!), kind: "TITLE", paragraphId: null, anchorId: firstId },
    paragraphs: [...proposedAfter(null), ...paragraphs.flatMap((one) => [present(one), ...proposedAfter(one.id)])],
  };
}

/** A run of one amendment, with the wording of each of its rows. */
interface Proposal extends Run {
  readonly number: number;
  readonly wordings: readonly Wording[];
}

function wordingsOf(paragraphs: readonly Paragraph[], wordings: Wordings, { rows }: Run, number: number): Wording[] {
  const additions = new Map<AmendmentChange, Wording[]>();
  return rows.map(({ paragraph, added }) => {
    if (!added) return wordings.ofPresent(indexOf(paragraphs).get(paragraph.id)!, number);
    if (!additions.has(added.change)) additions.set(added.change, wordings.ofAdded(added.change, paragraphs));
    return additions.get(added.change)![added.index]!;
  });
}

function numbersById(amendments: readonly (readonly [number, readonly string[]])[]): Map<string, number[]> {
  const found = new Map<string, number[]>();
  for (const [number, ids] of amendments)
    for (const id of ids) (found.get(id) ?? found.set(id, []).get(id)!).push(number);
  return found;
}

/** Returns what is proposed between two paragraphs. Amendments that propose the same there share their rows. */
function proposedRows(proposals: readonly Proposal[], anchorId: string): Row[] {
  const groups = [...Map.groupBy(proposals, contentOf).values()];
  return groups
    .sort((one, other) => inReadingOrder(one[0]!.rows[0]!, other[0]!.rows[0]!))
    .flatMap((same) =>
      same[0]!.rows.map(({ paragraph, added }, index) => ({
        ...wordsOf(same.map(({ wordings }) => wordings[index]!)),
        key: `${paragraph.id}:${same[0]!.number}`,
        sameKeys: same.slice(1).map(({ rows, number }) => `${rows[index]!.paragraph.id}:${number}`),
        kind: added ? "ADDED" : "MOVED_HERE",
        paragraphId: added ? null : paragraph.id,
        anchorId,
        level: paragraph.level,
        proposedBy: same.map(({ number }) => number),
        movedBy: [],
      })),
    );
}

function contentOf({ rows, wordings }: Proposal): string {
  const content = rows.map(({ paragraph: { id, kind, level }, added }, index) => {
    const { locale, text } = wordings[index]!;
    return added ? [kind, level, locale, text] : id;
  });
  return JSON.stringify(content);
}

/** Sub-paragraphs come first, or they would seem to belong to a paragraph that another amendment adds. */
function inReadingOrder({ paragraph: one }: PlacedRow, { paragraph: other }: PlacedRow): number {
  if (one.kind !== other.kind) return one.kind === ParagraphKind.PREAMBULAR ? -1 : 1;
  return depthOf(other.level) - depthOf(one.level) || comparePlaces(one.place, other.place);
}

/** Puts together wordings that have the same text. */
function wordsOf(same: readonly Wording[]): Brackets & Pick<Row, "locale" | "deletedBy" | "untranslated"> {
  const { locale, text } = same[0]!;
  const rewordings = same.flatMap((one) => one.rewordings);
  return {
    ...bracketsIn(text, rewordings),
    locale,
    deletedBy: same.flatMap((one) => one.deletedBy),
    untranslated: same.flatMap((one) => one.untranslated),
  };
}
