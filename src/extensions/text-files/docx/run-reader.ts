import { GAP } from "../visible-text.rules.js";
import type { Styles } from "./styles.js";
import { fromSymbolFont, isSymbolFont } from "./symbol-fonts.js";
import { child, descendants, type Element, isOn, valueOf } from "./xml.js";

/** A paragraph while it is read. */
export interface Words {
  /** Has `GAP` for what is left out, and `RAISED` parts. */
  text: string;
  /** Whether some of its letters are neither bold nor large. */
  hasPlainType: boolean;
}

const CHARACTERS = new Map([
  ["tab", "\t"],
  ["ptab", "\t"],
  ["cr", "\n"],
  ["noBreakHyphen", "\u2011"],
]);
/** In half points. */
const [LARGE_TYPE, RAISED_POSITION] = [32, 6];

/** Reads the words of paragraphs as if all tracked changes were accepted, and collects what it leaves out. */
export class RunReader {
  readonly struck: string[] = [];
  readonly hidden: string[] = [];
  readonly textBoxes: Element[] = [];
  /** The footnotes and endnotes to which the text refers, such as "footnote 2", with the mark that the author chose. */
  readonly references = new Map<string, string>();
  hasPictures = false;
  hasTrackedChanges = false;
  /** For each open field, whether its code is being read. A field can span paragraphs. */
  private readonly fields: boolean[] = [];
  /** Where the last run went, if it was left out. Word divides a word into runs at will. */
  private lastList: string[] | null = null;

  constructor(private readonly styles: Styles) {}

  read(paragraph: Element, words: Words): void {
    this.lastList = null;
    const style = valueOf(paragraph, "pPr", "pStyle");
    const visit = (element: Element, isDeleted: boolean): void => {
      const { name } = element;
      if (name === "r") return this.readRun(element, style, isDeleted, words);
      if (["ins", "del", "moveFrom", "moveTo"].includes(name)) this.hasTrackedChanges = true;
      if (name === "oMath") this.hasPictures = true;
      if (name !== "moveFrom") for (const one of contentOf(element)) visit(one, isDeleted || name === "del");
    };
    visit(paragraph, false);
  }

  private readRun(run: Element, paragraphStyle: string | undefined, isDeleted: boolean, words: Words): void {
    const style = valueOf(run, "rPr", "rStyle");
    const property = (name: string): Element | undefined =>
      child(run, "rPr", name) ??
      this.styles.property(style, "rPr", name) ??
      this.styles.property(paragraphStyle, "rPr", name);
    const font = property("rFonts")?.attributes["ascii"];
    const shown = (element: Element): string => {
      const stored = this.textOf(element, isDeleted);
      return element.name !== "sym" && isSymbolFont(font) ? fromSymbolFont(stored, font) : stored;
    };
    const text = run.children.map(shown).join("");
    const isMovedUp = Number(valueOf(property("position"))) >= RAISED_POSITION && /^\S{1,3}$/u.test(text);
    const isRaised = isMovedUp || valueOf(property("vertAlign")) === "superscript";
    const reference = child(run, "footnoteReference") ?? child(run, "endnoteReference");
    const isOwnMark = ["1", "true"].includes(reference?.attributes["customMarkFollows"] ?? "");
    if (reference && !isDeleted)
      this.references.set(reference.name.replace("Reference", " ") + reference.attributes["id"], isOwnMark ? text : "");
    const isRepeatedMark = isRaised && /note reference$/.test(this.styles.nameOf(style)) && /^[\d*,]+$/.test(text);
    if (text === "" || isOwnMark || isRepeatedMark) return;
    const isStruck = isDeleted || isOn(property("strike")) || isOn(property("dstrike"));
    const list = isStruck ? this.struck : isOn(property("vanish")) ? this.hidden : null;
    if (list) {
      list.push(list === this.lastList ? list.pop()! + text : text);
      // Who strikes a word by hand may catch the spaces on both sides.
      words.text += !isDeleted && /^ (.* )?$/.test(text) ? ` ${GAP}` : GAP;
    } else {
      words.text += isRaised ? `\ufff9${text}\ufffb` : text;
      const isBold = isOn(property("b")) || (isOn(property("rtl")) && isOn(property("bCs")));
      words.hasPlainType ||= !isBold && Number(valueOf(property("sz")) ?? 0) < LARGE_TYPE && /\p{L}/u.test(text);
    }
    this.lastList = list;
  }

  private textOf(element: Element, isDeleted: boolean): string {
    const { name, attributes } = element;
    if (name === "fldChar") {
      if (attributes["fldCharType"] !== "begin") this.fields.pop();
      if (attributes["fldCharType"] !== "end") this.fields.push(attributes["fldCharType"] === "begin");
      const box = child(element, "ffData", "checkBox");
      if (box) return isOn(child(box, "checked") ?? child(box, "default")) ? "☒" : "☐";
    }
    if (name === "rPr" || this.fields.includes(true)) return "";
    // U+FFF9 and U+FFFB are not printed, and would be taken for the marks of `RAISED` parts.
    if (name === "t" || name === "delText")
      return element.text.replace(/\r\n?|\n/g, " ").replace(/[\ufff9\ufffb]/g, "");
    if (name === "br") return ["page", "column"].includes(attributes["type"] ?? "") ? ` ${GAP}` : "\n";
    if (name === "sym") return symbolOf(element);
    if (name !== "drawing" && name !== "pict" && name !== "object")
      return (
        CHARACTERS.get(name) ??
        contentOf(element)
          .map((one) => this.textOf(one, isDeleted))
          .join("")
      );
    if (isDeleted) return "";
    for (const box of descendants(element, "txbxContent")) this.textBoxes.push(box);
    this.hasPictures ||= ["blip", "imagedata", "chart", "relIds", "textpath"].some(
      (one) => descendants(element, one)[0],
    );
    return "";
  }
}

/** Returns the children of an element. Of content that is stored twice, for new and old programs, it takes one. */
export function contentOf(element: Element): readonly Element[] {
  if (element.name !== "AlternateContent") return element.children;
  const withText = element.children.find((one) => descendants(one, "t").length > 0);
  return (withText ?? element.children[0])?.children ?? [];
}

/** A sign from a font of symbols. Its code is that of a private character, or the last byte of one. */
function symbolOf({ attributes }: Element): string {
  const code = parseInt(attributes["char"] ?? "", 16);
  if (code > 0xff && code < 0xd800) return String.fromCharCode(code);
  return fromSymbolFont(String.fromCharCode(0xf000 + Math.max(code % 256 || 0x7f, 0x20)), attributes["font"]);
}
