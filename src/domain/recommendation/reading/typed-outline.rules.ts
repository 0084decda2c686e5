import type { Count } from "../numbering.rules.js";
import { depthOf } from "../structure.rules.js";
import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import type { Part } from "./citations.rules.js";
import type { TypedNumber } from "./typed-number.rules.js";

/** The main text, an annex, or a paragraph in them. */
export interface Place {
  /** 0 for the main text and an annex, 1 for a paragraph, 2 and 3 for the levels below it. */
  readonly depth: number;
  /** The value of its label; null if it has none. */
  readonly ordinal: number | null;
  /** Whether its typed number has a bracket. */
  readonly hasBracket: boolean;
  readonly parent: Place | null;
  /** What stands directly below it, by the typed number; null for a number that was typed twice. */
  readonly items: Map<string, Place | null>;
}

/** Finds the paragraphs of a text by the numbers that its author has typed. */
export class TypedOutline {
  /** One for each paragraph. */
  readonly places: readonly Place[];
  /** The main text, then the annexes. */
  readonly roots: Place[] = [];
  /** For each root, an item for each typed number; null if the items with this number get different labels. */
  private readonly anywhere = new Map<Place, Map<string, Place | null>>();

  constructor(numbers: readonly (TypedNumber | null)[], counts: readonly Count[]) {
    let open = [this.addRoot()];
    this.places = counts.map(({ level, ordinal }, index) => {
      if (level === ParagraphLevel.ANNEX) open = [this.addRoot()];
      if (level === ParagraphLevel.ANNEX || level === ParagraphLevel.HEADING) return open[0]!;
      open = open.slice(0, depthOf(level));
      const [parent, typed] = [open.at(-1)!, ordinal === null ? "" : (numbers[index]?.typed ?? "")];
      const place = { depth: depthOf(level), ordinal, hasBracket: typed.endsWith(")"), parent, items: new Map() };
      if (typed !== "") this.add(place, typed, open[0]!);
      open.push(place);
      return place;
    });
  }

  /** Returns the item that a number such as "(2)" means without its paragraph: in the nearest list, or else in any. */
  nearest(from: Place, { value }: Part): Place | undefined {
    const key = keyOf(value);
    let place = from;
    for (; place.parent; place = place.parent) if (place.items.has(key)) return place.items.get(key) ?? undefined;
    const paragraph = place.items.get(key);
    return (paragraph?.hasBracket ? paragraph : this.anywhere.get(place)!.get(key)) ?? undefined;
  }

  private addRoot(): Place {
    const root = { depth: 0, ordinal: null, hasBracket: false, parent: null, items: new Map() };
    this.roots.push(root);
    this.anywhere.set(root, new Map());
    return root;
  }

  private add(place: Place, typed: string, root: Place): void {
    const [{ items }, whole] = [place.parent!, keyOf(typed)];
    // Below paragraph 2, "2.1" is item 1. Below a heading, it is a paragraph with this whole number.
    const key = place.depth === 1 ? whole : whole.slice(whole.lastIndexOf(".") + 1);
    items.set(key, items.has(key) ? null : place);
    if (place.depth === 1) return;
    const all = this.anywhere.get(root)!;
    const other = all.has(key) ? all.get(key) : place;
    all.set(key, other?.depth === place.depth && other.ordinal === place.ordinal ? other : null);
  }
}

/** Returns a number without its signs, and with Western digits. The dots within "2.1" stay. */
export function keyOf(typed: string): string {
  return typed
    .replace(/^OP|ـ|[ºᵒ]|\.(?!\p{Nd})|[^\p{L}\p{Nd}.]/gu, "")
    .replace(/[اإ]/gu, "أ")
    .replace(/\p{Nd}/gu, (digit) => String(digit.charCodeAt(0) % 16));
}
