import type { Amendment, Bracketed, Drafting, Text } from "./drafting-state.js";

/** A text in the order in which the room goes through it. */
export interface Outline {
  readonly text: Text;
  readonly passages: readonly Passage[];
  readonly focus: Passage | undefined;
  readonly agreedCount: number;
  /** The open amendments by id. */
  readonly amendments: ReadonlyMap<string, Amendment>;
}

/** A paragraph with what is taken up together with it: proposed paragraphs beside it, and changes of the title. */
export interface Passage {
  /** The `paragraphId`. */
  readonly id: string;
  readonly index: number;
  readonly own: Bracketed;
  readonly lines: readonly Bracketed[];
  /** Oldest first, so that a new one does not move the others. */
  readonly changes: readonly Change[];
  readonly isAgreed: boolean;
}

/** An open amendment, as far as it concerns one passage. Amendments that do exactly the same are one change. */
export interface Change {
  /** The earliest of `amendments`. They all have the same positions. */
  readonly amendment: Amendment;
  readonly amendments: readonly Amendment[];
  /** Its place in the voting order. */
  readonly rank: number;
  readonly edits: readonly Edit[];
  /** The other passages that it changes. */
  readonly elsewhere: readonly Pick<Passage, "own" | "index">[];
}

export interface Edit {
  readonly kind: "words" | "title" | "alternative" | "added" | "deleted" | "moved" | "movedHere";
  /** The key of the line, or the id of the amendment that is amended. */
  readonly line: string;
  /** Edits of a line with the same place exclude each other. Null: it excludes all other edits of the line. */
  readonly place: string | null;
  readonly before: string;
  readonly after: string;
}

type Words = Bracketed["untranslated"][number];
type Found = readonly [amendmentId: string, edit: Edit];

export function outlineOf({ text, amendments: open, agreedIds, focusId }: Drafting): Outline {
  const { title, paragraphs } = text.negotiatingText;
  const amendments = new Map(open.map((one) => [one.id, one]));
  const linesOf = groupBy([...(hasProposals(title) ? [title] : []), ...paragraphs], (line) => line.anchorId);
  const current = paragraphs.filter(({ kind }) => kind === "CURRENT");
  const found = current.map(({ anchorId }) => withSubAmendments(linesOf.get(anchorId)!.flatMap(editsOf), amendments));
  const places = current.flatMap((own, index) =>
    [...new Set(found[index]!.map(([id]) => id))].map((id) => ({ id, own, index })),
  );
  const placesOf = groupBy(places, ({ id }) => id);
  // An amendment without brackets must be decided, too.
  const unplaced = open.filter(({ id }) => !placesOf.has(id));
  const sameAs = groupBy(open, (one) => one.sameAs?.id ?? one.id);
  const ranks = new Map(open.map(({ id }, rank) => [id, rank]));
  const agreed = new Set(agreedIds);
  const passages = current.map((own, index): Passage => {
    const here = groupBy(found[index]!, ([id]) => id);
    const ids = [...here.keys(), ...(index === 0 ? unplaced.map(({ id }) => id) : [])];
    const changes = ids
      .filter((id) => sameAs.has(id) && amendments.has(id))
      .sort()
      .map((id): Change => {
        const edits = here.get(id)?.map(([, edit]) => edit) ?? [];
        return {
          amendment: amendments.get(id)!,
          amendments: sameAs.get(id)!,
          rank: ranks.get(id)!,
          edits,
          elsewhere: placesOf.get(id)?.filter((place) => place.index !== index) ?? [],
        };
      });
    const id = own.anchorId;
    return { id, index, own, lines: linesOf.get(id)!, changes, isAgreed: agreed.has(id) && changes.length === 0 };
  });
  const focus = passages.find(({ id }) => id === focusId);
  return { text, passages, focus, amendments, agreedCount: passages.filter(({ isAgreed }) => isAgreed).length };
}

const DEPTHS: Partial<Record<Bracketed["level"], number>> = { SUBPARAGRAPH: 1, SUB_SUBPARAGRAPH: 2 };

/** Returns the paragraphs whose sentence a sub-paragraph continues. */
export function leadInOf({ passages }: Outline, { index, own }: Passage): Bracketed[] {
  const leadIn: Bracketed[] = [];
  let depth = DEPTHS[own.level] ?? 0;
  for (let at = index - 1; at >= 0 && depth > 0; at -= 1) {
    const line = passages[at]!.own;
    if ((DEPTHS[line.level] ?? 0) >= depth) continue;
    depth = DEPTHS[line.level] ?? 0;
    leadIn.unshift(line);
  }
  return leadIn;
}

/** The present wording of a line, or the proposed one of an added paragraph. */
export const wordingOf = ({ pieces }: Bracketed): string => pieces.map(({ text }) => text).join("");

export const hasProposals = (line: Bracketed): boolean => editsOf(line).length > 0;

function editsOf(line: Bracketed): Found[] {
  const by = (ids: readonly { readonly id: string }[], edit: Omit<Edit, "line">): Found[] =>
    ids.map(({ id }) => [id, { ...edit, line: line.key }]);
  const kind = line.kind === "TITLE" ? "title" : "words";
  const whole = { before: "", after: "" };
  return [
    ...by(line.proposedBy, {
      kind: line.kind === "ADDED" ? "added" : "movedHere",
      place: "new",
      before: "",
      after: wordingOf(line),
    }),
    ...line.pieces.flatMap(({ text: before, options }, index) =>
      options.flatMap(({ text: after, amendments }) => by(amendments, { kind, place: `${index}`, before, after })),
    ),
    ...line.alternatives.flatMap(({ text: after, amendments }) =>
      by(amendments, { kind: kind === "title" ? kind : "alternative", place: null, before: "", after }),
    ),
    ...by(line.deletedBy, { ...whole, kind: "deleted", place: null }),
    ...by(line.movedBy, { ...whole, kind: "moved", place: "move" }),
    // Where its words stand in this language is not known, so it may exclude any other change.
    ...line.untranslated.flatMap((one) => by([one], { ...changedWords(one), kind, place: null })),
  ];
}

/** An amendment to an amendment has no bracket if it restores the present words. It is taken up with the amended one. */
function withSubAmendments(found: readonly Found[], open: ReadonlyMap<string, Amendment>): Found[] {
  const ids = new Set(found.map(([id]) => id));
  const subAmendments = [...ids].flatMap((line) =>
    (open.get(line)?.subAmendments ?? [])
      .filter(({ id }) => open.has(id) && !ids.has(id))
      .map((one): Found => [one.id, { ...changedWords(one), kind: "words", line, place: null }]),
  );
  return [...found, ...subAmendments];
}

function changedWords({ pieces }: Words): Pick<Edit, "before" | "after"> {
  const wordsOf = (wanted: string): string =>
    pieces.flatMap(({ op, text }) => (op === wanted && text.trim() ? text.trim() : [])).join(" … ");
  return { before: wordsOf("DELETE"), after: wordsOf("INSERT") };
}

export function groupBy<Item>(items: readonly Item[], keyOf: (item: Item) => string): Map<string, Item[]> {
  const groups = new Map<string, Item[]>();
  for (const item of items) if (!groups.get(keyOf(item))?.push(item)) groups.set(keyOf(item), [item]);
  return groups;
}
