import { ABJAD, LATIN, letters, roman } from "../../../domain/recommendation/numbering.rules.js";
import type { FileParagraph } from "../file-content.js";
import type { Styles } from "./styles.js";
import { fromSymbolFont } from "./symbol-fonts.js";
import { child, children, type Element, isOn, valueOf } from "./xml.js";

const DEPTHS = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const MAX_PATTERN_LENGTH = 60;

interface List {
  /** The definition of each depth. */
  readonly levels: readonly (Element | undefined)[];
  /** The last value on each depth. Lists with the same definition share it, so one continues the other. */
  readonly counters: (number | undefined)[];
  /** The values with which this list begins again, until they are used. */
  readonly restarts: (string | undefined)[];
}

/** Counts automatic numbers as Word does. A file stores only to which list and depth a paragraph belongs. */
export class ListNumbers {
  private readonly lists = new Map<string | undefined, List>();

  constructor(
    part: Element | undefined,
    private readonly styles: Styles,
  ) {
    const definitions = children(part, "abstractNum").map((element) => ({ element, counters: [] }));
    const byId = new Map(definitions.map((one) => [one.element.attributes["abstractNumId"], one]));
    const byStyle = new Map(definitions.map((one) => [valueOf(one.element, "styleLink"), one]));
    for (const list of children(part, "num")) {
      const own = byId.get(valueOf(list, "abstractNumId"));
      const definition = byStyle.get(valueOf(own?.element, "numStyleLink") ?? "") ?? own;
      if (!definition) continue;
      const overrides = DEPTHS.map((depth) => atDepth(list, "lvlOverride", depth));
      this.lists.set(list.attributes["numId"] ?? "", {
        levels: overrides.map((override, depth) => child(override, "lvl") ?? atDepth(definition.element, "lvl", depth)),
        counters: definition.counters,
        restarts: overrides.map((override) => valueOf(override, "startOverride")),
      });
    }
  }

  /** Counts the paragraph with these properties, and returns its number if it shows one. */
  next(properties: Element | undefined): FileParagraph["number"] {
    const style = valueOf(properties, "pStyle");
    const value = (name: string): string | undefined =>
      valueOf(child(properties, "numPr", name) ?? this.styles.property(style, "pPr", "numPr", name));
    const list = this.lists.get(value("numId"));
    if (!list) return undefined;
    const ofStyle = list.levels.findIndex((level) => style && valueOf(level, "pStyle") === style);
    const depth = Number(value("ilvl") ?? Math.max(ofStyle, 0));
    if (!list.levels[depth]) return undefined;
    count(list, depth);
    const label = labelOf(list, depth);
    return label === "" ? undefined : { label, depth };
  }
}

function atDepth(parent: Element, name: string, depth: number): Element | undefined {
  return children(parent, name).find(({ attributes }) => attributes["ilvl"] === String(depth));
}

function count({ levels, counters, restarts }: List, own: number): void {
  for (const [depth, level] of levels.entries()) {
    const start = Number(restarts[depth] ?? valueOf(level, "start") ?? 1);
    if (depth < own) counters[depth] ??= start;
    else if (depth === own) counters[depth] = restarts[depth] ? start : (counters[depth] ?? start - 1) + 1;
    else if (own < Number(valueOf(level, "lvlRestart") ?? depth)) counters[depth] = undefined;
  }
  restarts[own] = undefined;
}

function labelOf({ levels, counters }: List, depth: number): string {
  const pattern = (valueOf(levels[depth], "lvlText") ?? "").slice(0, MAX_PATTERN_LENGTH).replace(/\s+/g, " ").trim();
  if (valueOf(levels[depth], "numFmt") === "bullet") {
    // Unlike other bullets, a box says something.
    const sign = fromSymbolFont(pattern, child(levels[depth], "rPr", "rFonts")?.attributes["ascii"]);
    return /^[☐☑☒✓✗]$/u.test(sign) ? sign : pattern && "•◦▪"[depth % 3]!;
  }
  const isInDigits = isOn(child(levels[depth], "isLgl"));
  return pattern.replace(/%([1-9])/g, (_, place: string) => {
    const at = Number(place) - 1;
    return formatted(counters[at] ?? 1, isInDigits ? "decimal" : valueOf(levels[at], "numFmt"));
  });
}

function formatted(value: number, format: string | undefined): string {
  if (format === "none") return "";
  if (!Number.isInteger(value) || value < 1 || value > 1_000) return String(value);
  switch (format) {
    case "lowerLetter":
      return letters(LATIN, value);
    case "upperLetter":
      return letters(LATIN, value).toUpperCase();
    case "lowerRoman":
      return roman(value);
    case "upperRoman":
      return roman(value).toUpperCase();
    case "arabicAbjad":
      return letters(ABJAD, value);
    case "arabicAlpha":
      return letters(ABJAD.toSorted(), value);
    default:
      return String(value);
  }
}
