import { type Tag, tokensOf } from "./html-tokens.js";
import { isMark, type LeftOut, leftOutAs } from "./left-out.js";
import { type List, nextItem, openList } from "./list-labels.js";
import { namesOf, type Style, StyleRules } from "./style-rules.js";

/** A paragraph, or a row of a table. */
export interface Block {
  /** All paragraphs of one item of a list share it. */
  readonly item: Item | null;
  isRow: boolean;
  readonly runs: Run[];
}

export interface Item {
  label: string;
  readonly depth: number;
}

export interface Run {
  readonly text: string;
  /** Why it is left out, from the outermost reason. */
  readonly reasons: readonly LeftOut[];
  readonly isMark: boolean;
  readonly isRaised?: boolean | undefined;
}

/** An open element, with what it has inherited. */
interface Scope extends Omit<Run, "text"> {
  readonly names: readonly string[];
  readonly isBlock: boolean;
  readonly list: List | null;
  readonly item: Item | null;
  /** Word writes the number of an item as text. */
  readonly isLabel: boolean;
  readonly keepsLines: boolean;
  /** What it stands for if it holds only no-break spaces, with which programs write tabs and ordinary spaces. */
  readonly space: string | null;
}

const BLOCK =
  /^(p|div|h[1-6]|[oud]l|li|d[dt]|table|tr|caption|blockquote|pre|hr|section|article|header|footer|main|aside|nav|address|center|figure|figcaption|details|summary)$/;
const EMPTY = /^(br|hr|img|meta|link|base|col|input|wbr|area|source|track|embed)$/;
const ROOT: Scope = {
  names: [],
  reasons: [],
  isMark: false,
  isBlock: true,
  list: null,
  item: null,
  isLabel: false,
  keepsLines: false,
  space: null,
};

/** Returns the paragraphs in the HTML of a clipboard. */
export function readHtml(html: string): Block[] {
  const tokens = [...tokensOf(html)];
  const rules = new StyleRules();
  for (const token of tokens) if (token.kind === "css") rules.add(token.text);
  const reader = new HtmlReader(rules, html.includes('id="docs-internal-guid'));
  for (const token of tokens) {
    if (token.kind === "open") reader.open(token);
    else if (token.kind === "close") reader.close(token.name);
    else if (token.kind === "text") reader.text(token.text);
  }
  return reader.blocks;
}

class HtmlReader {
  readonly blocks: Block[] = [];
  private readonly scopes: Scope[] = [ROOT];
  /** Where in `scopes` each name is open. */
  private readonly places = new Map<string, number[]>();
  private readonly lists: List[] = [];
  /** Whether the next words begin a block. */
  private hasEnded = true;
  /** The cells that have begun since the last words; null before the first words of a row. */
  private cellCount: number | null = null;
  /** As in browsers, `s` and `strike` last until their own end tag, also beyond the element around them. */
  private strikeCount = 0;

  constructor(
    private readonly rules: StyleRules,
    private readonly isGoogleDocs: boolean,
  ) {}

  open(tag: Tag): void {
    const { name } = tag;
    this.closeImplied(name);
    if (name === "br" && !this.hasEnded) this.add("\n");
    if (name === "tr" || name === "table") this.cellCount = null;
    if (/^t[dh]$/.test(name) && this.cellCount !== null) this.cellCount += 1;
    if (name === "s" || name === "strike") this.strikeCount += 1;
    const scope = this.scopeOf(tag);
    this.hasEnded ||= scope.isBlock;
    if (EMPTY.test(name)) return;
    for (const one of scope.names) {
      if (!this.places.has(one)) this.places.set(one, []);
      this.places.get(one)!.push(this.scopes.length);
    }
    this.scopes.push(scope);
  }

  close(name: string): void {
    if ((name === "s" || name === "strike") && this.strikeCount > 0) this.strikeCount -= 1;
    if (name === "table") this.cellCount = null;
    const place = this.placeOf(name);
    if (place === 0) return;
    for (const { names, isBlock } of this.scopes.splice(place)) {
      for (const one of names) this.places.get(one)!.pop();
      this.hasEnded ||= isBlock;
    }
  }

  text(source: string): void {
    const { item, isLabel, keepsLines, space } = this.scopes.at(-1)!;
    const isBlank = source.trim() === "";
    if (isLabel && item) {
      // A deleted number is no part of the present one.
      if (this.placeOf("del") === 0) item.label += source;
    } else if (isBlank && (this.hasEnded || this.cellCount)) return;
    else if (isBlank && space && source.includes("\u00a0")) this.add(space);
    else if (keepsLines) this.add(source.replace(/\r\n?/g, "\n"));
    else this.add(source.replace(/[ \t\r\n]+/g, (gap) => (/^\t+$/.test(gap) ? gap : " ")));
  }

  private add(text: string): void {
    const { item, reasons, isMark, isRaised } = this.scopes.at(-1)!;
    const last = this.blocks.at(-1);
    if (last && this.cellCount && (!item || item === last.item)) {
      last.isRow = true;
      last.runs.push({ text: "\t".repeat(this.cellCount), reasons: [], isMark: false });
    } else if (this.hasEnded) this.blocks.push({ item, isRow: false, runs: [] });
    this.blocks
      .at(-1)!
      .runs.push({ text, reasons: withReason(reasons, this.strikeCount > 0 ? "STRUCK" : null), isMark, isRaised });
    this.hasEnded = false;
    this.cellCount = 0;
  }

  private scopeOf(tag: Tag): Scope {
    const { name, attributes } = tag;
    const outer = this.scopes.at(-1)!;
    const style = this.rules.styleOf(tag, (one) => this.placeOf(one) > 0);
    const names = namesOf(tag);
    const isSpace =
      style["mso-spacerun"] || names.includes(".apple-converted-space") || (name === "span" && attributes.size === 0);
    // In Google Docs, the style of an item is only that of its number.
    const reason = this.isGoogleDocs && name === "li" ? null : leftOutAs(tag, style);
    return {
      names,
      reasons: withReason(outer.reasons, reason),
      isMark: outer.isMark || isMark(tag, style),
      isRaised: outer.isRaised || name === "sup" || style["vertical-align"] === "super",
      isBlock: style["display"] === "block" || (BLOCK.test(name) && !style["display"]?.startsWith("inline")),
      list: /^[ou]l$/.test(name) ? openList(tag, style, outer.list, this.lists) : outer.list,
      item: itemOf(tag, style, outer),
      isLabel: outer.isLabel || style["mso-list"] === "ignore",
      keepsLines: style["white-space"]
        ? /pre|break-spaces/.test(style["white-space"])
        : name === "pre" || outer.keepsLines,
      space: style["mso-tab-count"] ? "\t" : isSpace ? " " : null,
    };
  }

  /** HTML may leave out the end tags of paragraphs, items, rows and cells. */
  private closeImplied(name: string): void {
    if (BLOCK.test(name)) this.close("p");
    const around = name === "li" ? ["ol", "ul"] : /^t[rdh]$/.test(name) ? ["table"] : null;
    if (around?.every((one) => this.placeOf(one) < this.placeOf(name))) this.close(name);
  }

  /** Returns the place of the innermost open element with a name; 0 if there is none. */
  private placeOf(name: string): number {
    return this.places.get(name)?.at(-1) ?? 0;
  }
}

function itemOf(tag: Tag, style: Style, { list, item }: Scope): Item | null {
  const level = /level(\d)/.exec(style["mso-list"] ?? "")?.[1];
  const counted = tag.name === "li" && list ? nextItem(list, tag, style) : null;
  return level ? { label: counted?.label ?? "", depth: Number(level) - 1 } : (counted ?? item);
}

/** What is left out anyway is often hidden too. */
function withReason(reasons: readonly LeftOut[], reason: LeftOut | null): readonly LeftOut[] {
  return !reason || reasons.includes(reason) || (reason === "HIDDEN" && reasons.length > 0)
    ? reasons
    : [...reasons, reason];
}
