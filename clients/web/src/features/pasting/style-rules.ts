import type { Tag } from "./html-tokens.js";

/** The properties that decide which words a text has, in lower case. */
export type Style = Readonly<Record<string, string>>;

interface Rule {
  /** The names that the element must have, and those of its ancestors. */
  readonly own: readonly string[];
  readonly outer: readonly string[];
  readonly weight: number;
  readonly style: Style;
}

const PROPERTY =
  /^(?:-webkit-)?(text-decoration(?=(?:-line|s-in-effect)?$)|list-style(?=(?:-type)?$)|white-space|(?:text-line-through|display|visibility|vertical-align|mso-(?:list|hide|element|tab-count|spacerun|table-deleted|footnote-id|endnote-id|special-character))$)/;

/** Returns what selects an element, such as `span`, `.msodel` and `#first`. */
export function namesOf({ name, attributes }: Tag): string[] {
  const classes = attributes.get("class")?.match(/\S+/g) ?? [];
  const id = attributes.get("id");
  return [name, ...classes.map((one) => `.${one}`), ...(id ? [`#${id}`] : [])].map((one) => one.toLowerCase());
}

/** The style blocks of a clipboard. It knows selectors of tags, classes and ids, also below each other. */
export class StyleRules {
  /** By the last name of their selector. */
  private readonly rules = new Map<string, Rule[]>();
  private count = 0;

  add(css: string): void {
    const open: string[] = [];
    const bare = css.toLowerCase().replace(/\/\*[^]*?(?:\*\/|$)|<!--|-->/g, "");
    for (const [, text, brace] of bare.matchAll(/([^{}]*)([{}]|$)/g)) {
      if (brace === "{") {
        open.push(text!.split(";").at(-1)!.trim());
        continue;
      }
      const [selectors, style] = [open.pop() ?? "", declarationsOf(text!)];
      if (Object.keys(style).length === 0 || open[0] === "@media print") continue;
      for (const selector of selectors.split(",")) this.addRule(selector.trim(), style);
    }
  }

  /** `isInside` tells whether an ancestor of the element has a name. */
  styleOf(tag: Tag, isInside: (name: string) => boolean): Style {
    const names = new Set(namesOf(tag));
    return [...names]
      .flatMap((name) => this.rules.get(name) ?? [])
      .filter(({ own, outer }) => own.every((name) => names.has(name)) && outer.every(isInside))
      .sort((one, other) => other.weight - one.weight)
      .reduce((stronger, { style }) => ({ ...style, ...stronger }), declarationsOf(tag.attributes.get("style") ?? ""));
  }

  private addRule(selector: string, style: Style): void {
    if (/[@:[+~]/.test(selector)) return;
    const steps = selector.split(/[\s>]+/).map((step): string[] => step.match(/[.#]?[^.#*]+/g) ?? []);
    const specificity = steps.flat().reduce((sum, name) => sum + ({ "#": 10_000, ".": 100 }[name[0]!] ?? 1), 0);
    const own = steps.pop()!;
    const key = own.at(-1) ?? "";
    if (!this.rules.has(key)) this.rules.set(key, []);
    this.count += 1;
    this.rules.get(key)!.push({ own, outer: steps.flat(), style, weight: specificity * 1e6 + this.count });
  }
}

function declarationsOf(text: string): Style {
  const style: Record<string, string> = {};
  for (const declaration of text.toLowerCase().split(";")) {
    const [name, value] = declaration.split(":");
    const property = PROPERTY.exec(name!.trim())?.[1];
    if (property && value) style[property] = value.replace("!important", "").trim();
  }
  return style;
}
