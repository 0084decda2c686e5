import sax from "sax";
import { MAX_FILE_PARAGRAPHS } from "../file-limits.js";
import { FileRefused } from "../file-refused.js";

/** Names have no prefixes, because programs choose these freely and Word's two dialects differ in their namespaces. */
export interface Element {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  readonly children: Element[];
  text: string;
}

/** Formatting that says nothing about the words. It is most of a file, so it is not kept. */
const IGNORED = new Set(["lang", "color", "spacing", "szCs", "i", "iCs", "proofErr", "noProof", "tcPr"]);

/** Returns the root element. Throws if the XML is not well-formed, or uses entities of its own. */
export function parseXml(bytes: Uint8Array): Element {
  const open: Element[] = [{ name: "", attributes: {}, children: [], text: "" }];
  const parser = sax.parser(true, { position: false });
  parser.onerror = (error) => {
    throw error;
  };
  let paragraphs = 0;
  parser.onopentag = (tag) => {
    const attributes: Record<string, string> = {};
    for (const key in tag.attributes) attributes[localName(key)] = tag.attributes[key] as string;
    const element: Element = { name: localName(tag.name), attributes, children: [], text: "" };
    // Cells and empty paragraphs count here too, so the exact limit is checked later.
    if (element.name === "p" && (paragraphs += 1) > 5 * MAX_FILE_PARAGRAPHS)
      throw new FileRefused("TEXT_FILE_TOO_MUCH_TEXT");
    if (!IGNORED.has(element.name)) open.at(-1)!.children.push(element);
    open.push(element);
  };
  parser.onclosetag = () => void open.pop();
  parser.ontext = parser.oncdata = (text) => void (open.at(-1)!.text += text);
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  parser.write(new TextDecoder(encoding, { fatal: true }).decode(bytes)).close();
  if (!open[0]!.children[0]) throw new Error("The XML has no element.");
  return open[0]!.children[0];
}

/** Follows a path of names to the first such element. */
export function child(element: Element | undefined, ...path: string[]): Element | undefined {
  return path.reduce((parent, name) => parent?.children.find((one) => one.name === name), element);
}

export function children(element: Element | undefined, name: string): Element[] {
  return element?.children.filter((one) => one.name === name) ?? [];
}

/** Returns the outermost elements with a name, at any depth. */
export function descendants(element: Element, name: string): Element[] {
  return element.children.flatMap((one) => (one.name === name ? [one] : descendants(one, name)));
}

export function valueOf(element: Element | undefined, ...path: string[]): string | undefined {
  return child(element, ...path)?.attributes["val"];
}

/** A switch such as `<w:strike/>` is on unless its value says otherwise. */
export function isOn(element: Element | undefined): boolean {
  return element !== undefined && !["0", "false", "off"].includes(element.attributes["val"] ?? "1");
}

function localName(name: string): string {
  return name.slice(name.indexOf(":") + 1);
}
