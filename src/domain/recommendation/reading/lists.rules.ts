import { ParagraphLevel } from "../paragraphs/paragraph.enums.js";
import { depthOf } from "../structure.rules.js";
import type { Block } from "./block-text.rules.js";
import { INITIAL } from "./initials.rules.js";
import { endingOf, isTitle, opensOperative, opensParagraph, opensPreambular } from "./phrases.rules.js";
import { levelsOf, type TypedNumber } from "./typed-number.rules.js";

const { PARAGRAPH, SUBPARAGRAPH, SUB_SUBPARAGRAPH, UNNUMBERED, HEADING, ANNEX } = ParagraphLevel;
/** As many levels as Word has. */
const MAX_DEPTH = 9;

type Item = Pick<Block, "number" | "text">;

/** Where its typed number puts a block. */
export interface ListPlace {
  readonly level: ParagraphLevel;
  /** 1 for a paragraph, 2 for a sub-paragraph, and so on beyond the three levels; 0 for a title. */
  readonly depth: number;
  /** The index of the item whose number this one continues. */
  readonly follows?: number | undefined;
  readonly isUnsure?: boolean | undefined;
}

/** One meaning of a number: "(i)" is a letter or a numeral. */
interface Meaning {
  /** The level that such numbers usually have. */
  readonly usual: ParagraphLevel;
  readonly style: string;
  /** Tells "a." from "(a)" and "(A)", which have one style. */
  readonly shape: string;
  readonly ordinal: number;
}

/** The last item of a list that can go on. */
interface OpenList extends Meaning {
  readonly depth: number;
  readonly index: number;
}

type Choice = Omit<ListPlace, "level"> & { readonly meaning: Meaning };

/**
 * Returns the place of each block with a typed number. The order in which the styles appear decides their levels.
 * `subLists`: the indexes of first items that belong to a paragraph without a number.
 */
export function listPlaces(items: readonly Item[], subLists: ReadonlySet<number> = new Set()): (ListPlace | null)[] {
  return new ListReader(items, subLists).read();
}

class ListReader {
  private readonly numbered: readonly Item[];
  private readonly hasNumerals: boolean;
  /** From the outermost. */
  private open: OpenList[] = [];
  /** The style of the headings of the text or of its present annex. */
  private headingStyle: string | null = null;
  /** The present item, among all and among the numbered ones. */
  private index = -1;
  private nth = -1;

  constructor(
    private readonly items: readonly Item[],
    private readonly subLists: ReadonlySet<number>,
  ) {
    this.numbered = items.filter(({ number }) => number !== null);
    this.hasNumerals = this.numbered.some(({ number }) => number!.style === "I.");
  }

  read(): (ListPlace | null)[] {
    return this.items.map(({ number, text }, index) => {
      if (!number) return null;
      [this.index, this.nth] = [index, this.nth + 1];
      const title = this.titleLevel(number, text);
      if (title === HEADING || title === ANNEX) {
        this.open = [];
        this.headingStyle = title === HEADING ? number.style : null;
      }
      if (title) return { level: title, depth: 0 };
      const { meaning, depth, follows, isUnsure } = this.choose(meaningsOf(number), text);
      this.open = [...this.open.filter((list) => list.depth < depth), { depth, index, ...meaning }];
      return { depth, follows, isUnsure, level: [PARAGRAPH, SUBPARAGRAPH][depth - 1] ?? SUB_SUBPARAGRAPH };
    });
  }

  /** Returns null for an item of a list, which may have capitals too. */
  private titleLevel({ ordinals, style }: TypedNumber, text: string): ParagraphLevel | null {
    if (ordinals.ANNEX !== undefined) return ANNEX;
    if (ordinals.HEADING === undefined) return null;
    if (style === INITIAL) return UNNUMBERED;
    const isSentence = text !== "" && !isTitle(text);
    if (style === "A." || style === "I.") {
      const list = this.open.find((one) => one.style === style && one.ordinal + 1 === ordinals.HEADING);
      if (list && (isSentence || list.depth > 1)) return null;
      if (ordinals.HEADING === 1 && this.opensCapitalList(style, text, isSentence)) return null;
      if (style === "A." && (isSentence || this.hasNumerals)) return UNNUMBERED;
      if (opensParagraph(text) && endingOf(text) !== null) return null;
    }
    return (this.headingStyle ?? style) === style ? HEADING : UNNUMBERED;
  }

  private opensCapitalList(style: string, text: string, isSentence: boolean): boolean {
    if (!this.isAfterItem())
      return this.isAfterColon() && isSentence && !opensParagraph(text) && !opensPreambular(text);
    if (!this.isAfterColon()) return isSentence && style === "A.";
    return isSentence || this.items[this.index + 1]?.number?.style === style;
  }

  private choose(meanings: readonly Meaning[], text: string): Choice {
    const first = meanings.find(({ ordinal }) => ordinal === 1);
    const alike = this.open
      .toReversed()
      .flatMap((list) => meanings.filter((one) => isSameStyle(one, list)).map((meaning) => ({ list, meaning })));
    const exact = alike.filter(({ list, meaning }) => list.shape === meaning.shape);
    const choices: Choice[] = (exact.length > 0 ? exact : alike)
      .filter(({ list, meaning }) => meaning.ordinal === list.ordinal + 1)
      .map(({ list, meaning }) => ({ meaning, depth: list.depth, follows: list.index }));
    if (first) choices.unshift({ meaning: first, depth: Math.min(this.depthOfNew(first, text), MAX_DEPTH) });
    const [inner, outer] = choices;
    if (inner && outer) return this.innerOrOuter(inner, outer, text);
    if (inner) return inner;
    // A number was skipped or repeated, or its list began before this text.
    const near = [...exact, ...alike].find(
      ({ list, meaning }) => meaning === meanings[0] || Math.abs(meaning.ordinal - list.ordinal) <= 2,
    );
    if (!near) return { meaning: meanings[0]!, depth: depthOf(meanings[0]!.usual) };
    const { list, meaning } = near;
    if (meaning.usual === PARAGRAPH && opensOperative(text) && this.open[0]!.style === meaning.style)
      return { meaning, depth: this.open[0]!.depth };
    return { meaning, depth: list.depth, ...(meaning.ordinal > list.ordinal && { follows: list.index }) };
  }

  private depthOfNew(meaning: Meaning, text: string): number {
    const { usual, style, shape } = meaning;
    const last = this.open.at(-1);
    if (this.subLists.has(this.index)) return 2;
    if (usual === HEADING && !this.isAfterItem()) return opensParagraph(text) ? 1 : 2;
    if (!last) return style === "1.1" && (this.headingStyle || opensOperative(text)) ? 1 : depthOf(usual);
    const same = this.open.findLast((list) => isSameStyle(list, meaning) && list.shape === shape);
    const isAnnounced = this.isAfterItem() && this.isAfterColon();
    if (same) {
      // Word's styles come again after three levels.
      const isBelow = isAnnounced || (this.isAfterItem() && last.depth - same.depth >= 2);
      const isDecision = same.depth === 1 && opensParagraph(text) && !(isAnnounced && last.depth > 1);
      return isBelow && !isDecision && !style.startsWith("1.1") ? last.depth + 1 : same.depth;
    }
    if (usual === PARAGRAPH && !isAnnounced) {
      const outermost = this.open[0]!;
      const isAfterReasons = opensPreambular(this.items[outermost.index]!.text) && opensOperative(text);
      if (outermost.depth > 1 || isAfterReasons) return 1;
    }
    if (this.isAfterItem()) return last.depth + 1;
    return Math.min(last.depth + 1, usual === SUBPARAGRAPH ? 2 : 3);
  }

  /** Decides a number that fits two lists, by the numbers that follow or else by the words. */
  private innerOrOuter(inner: Choice, outer: Choice, text: string): Choice {
    if (inner.meaning.usual !== outer.meaning.usual) {
      const [letter, numeral] = inner.meaning.usual === SUBPARAGRAPH ? [inner, outer] : [outer, inner];
      return this.isNumeral(letter.meaning.ordinal, numeral.meaning.ordinal) ? numeral : letter;
    }
    const next = this.numbered[this.nth + 1]?.number;
    const passed = this.open.filter(({ depth }) => depth >= outer.depth && depth < inner.depth);
    const goesOn = (one: Meaning): boolean =>
      passed.some((list) => isSameStyle(list, one) && one.ordinal === list.ordinal + 1);
    if (next && meaningsOf(next).some(goesOn)) return inner;
    if (outer.depth === 1 && opensParagraph(text)) return outer;
    // A list seldom has only one item.
    return { ...(inner.meaning.ordinal === 2 ? inner : outer), isUnsure: true };
  }

  /** Decides "(i)" after "(h)". */
  private isNumeral(letter: number, numeral: number): boolean {
    const [before, own, next, afterNext] = this.numbered.slice(this.nth - 1, this.nth + 3);
    const [following, later] = [next?.number?.ordinals ?? {}, afterNext?.number?.ordinals ?? {}];
    if (following.SUB_SUBPARAGRAPH === numeral + 1) return true;
    if (following.SUBPARAGRAPH === letter + 1) return false;
    if (endingOf(before!.text) === ":") return true;
    if (following.SUBPARAGRAPH === letter) return later.SUB_SUBPARAGRAPH !== 2 && endingOf(own!.text) !== ":";
    return numeral > 1 && following.SUB_SUBPARAGRAPH !== 1;
  }

  private isAfterItem(): boolean {
    return this.open.at(-1)?.index === this.index - 1;
  }

  private isAfterColon(): boolean {
    return endingOf(this.items[this.index - 1]?.text ?? "") === ":";
  }
}

function meaningsOf(number: TypedNumber): Meaning[] {
  const { style, typed, ordinals } = number;
  const shape = style === "(a)" ? typed.replace(/[a-zء-ي ]+/gu, "a").replace(/[A-Z]+/g, "A") : style;
  return levelsOf(number).map((usual) => ({ usual, style, shape, ordinal: ordinals[usual]! }));
}

const isSameStyle = (one: Meaning, other: Meaning): boolean => one.style === other.style && one.usual === other.usual;
