import { child, children, type Element, valueOf } from "./xml.js";

/** Also ends a chain of styles that are based on each other. */
const MAX_INHERITANCE = 20;
/** Each paragraph takes the name of its style to the server. */
const MAX_NAME_LENGTH = 60;

/** The styles of a Word file, by their ids. */
export class Styles {
  private readonly byId: ReadonlyMap<string | undefined, Element>;

  constructor(part: Element | undefined) {
    this.byId = new Map(children(part, "style").map((style) => [style.attributes["styleId"] ?? "", style]));
  }

  /** In lower case. Unlike their ids, the names of Word's own styles are English in all languages. */
  nameOf(id: string | undefined): string {
    return (valueOf(this.byId.get(id), "name") ?? id ?? "").slice(0, MAX_NAME_LENGTH).toLowerCase();
  }

  /** Returns a property of a style, or of the nearest one that it is based on. */
  property(id: string | undefined, ...path: string[]): Element | undefined {
    let style = this.byId.get(id);
    for (let step = 0; style && step < MAX_INHERITANCE; step += 1) {
      const found = child(style, ...path);
      if (found) return found;
      style = this.byId.get(valueOf(style, "basedOn"));
    }
    return undefined;
  }
}
