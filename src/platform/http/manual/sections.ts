import { existsSync } from "node:fs";
import { join } from "node:path";
import { Marked, type MarkedToken, type Token } from "marked";
import { markdownOf } from "./contents.js";
import { type Language, LANGUAGES } from "./words.js";

/** A heading, and what follows it up to the next one, without markup. */
export interface Section {
  readonly anchor: string;
  readonly depth: number;
  readonly heading: string;
  readonly text: string;
}

/** The translation of `NAME.md` is `NAME.fr.md`. */
export const fileIn = (file: string, language: Language): string =>
  language === "en" ? file : file.replace(/(\.md)?$/, `.${language}.md`);

/** Returns the languages in which a page exists. */
export const languagesOf = (root: string, file: string): Language[] =>
  LANGUAGES.filter((language) => existsSync(join(root, fileIn(file, language))));

/** Returns the sections of a page in one of its languages. A translation has the anchors of the English page, in their order. */
export function sectionsOf(root: string, file: string, language: Language): Section[] {
  const tokens = tokensOf(root, fileIn(file, language));
  const anchors = anchorsOf(language === "en" ? tokens : tokensOf(root, file));
  const starts = tokens.flatMap((token, index) => (token.type === "heading" ? { token, index } : []));
  return starts.map(({ token, index }, number) => ({
    anchor: anchors[number] ?? "",
    depth: token.depth,
    heading: textOf(token.tokens),
    text: textOf(tokens.slice(index + 1, starts[number + 1]?.index), " ")
      .replace(/\s+/g, " ")
      .trim(),
  }));
}

const tokensOf = (root: string, file: string): MarkedToken[] =>
  new Marked().lexer(markdownOf(root, file)) as MarkedToken[];

/** Returns the anchors that GitHub gives the headings. */
function anchorsOf(tokens: readonly MarkedToken[]): string[] {
  const names = tokens
    .flatMap((token) => (token.type === "heading" ? token.text : []))
    .map((text) =>
      text
        .toLowerCase()
        .replace(/[^\w -]/g, "")
        .replaceAll(" ", "-"),
    );
  return names.map((name, index) => {
    const earlier = names.slice(0, index).filter((other) => other === name).length;
    return earlier === 0 ? name : `${name}-${earlier}`;
  });
}

function textOf(tokens: readonly Token[], between = ""): string {
  const texts = (tokens as MarkedToken[]).map((token) => {
    if (token.type === "image" || token.raw.startsWith("<!--")) return "";
    if (token.type === "list") return textOf(token.items, " ");
    if (token.type === "list_item" || token.type === "blockquote") return textOf(token.tokens, " ");
    if (token.type === "table")
      return [token.header, ...token.rows]
        .flatMap((row) => row.map((cell) => textOf(cell.tokens)))
        .filter(Boolean)
        .join(" · ");
    if ("tokens" in token && token.tokens) return textOf(token.tokens);
    return "text" in token ? token.text : " ";
  });
  return texts.join(between);
}
