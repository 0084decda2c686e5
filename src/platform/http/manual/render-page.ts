import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { Marked, Renderer, type RendererObject } from "marked";
import { type Contents, isPage, markdownOf, targetOf, titleOf } from "./contents.js";
import { escapeHtml, inLanguage, type Language, LANGUAGES, layOut } from "./layout.js";

/** Returns the HTML of a page. The translation of `NAME.md` is `NAME.fr.md`; without one, the text is English. */
export function renderPage(contents: Contents, file: string, language: Language): string {
  const { root } = contents;
  const fileIn = (wanted: Language): string => (wanted === "en" ? file : file.replace(/(\.md)?$/, `.${wanted}.md`));
  const languages = LANGUAGES.filter((known) => existsSync(join(root, fileIn(known))));
  const markdown = markdownOf(root, languages.includes(language) ? fileIn(language) : file);
  const renderer = { ...blocks(anchorsOf(markdownOf(root, file))), ...links(contents, file, language) };
  const body = new Marked({ renderer }).parse(markdown, { async: false });
  return layOut({ address: contents.addresses.get(file)!, title: titleOf(markdown), body, language, languages });
}

/** Returns the anchors that GitHub gives the headings. A translation has those of the English page, in their order. */
function anchorsOf(markdown: string): string[] {
  const headings = new Marked()
    .lexer(markdown)
    .flatMap((token) => (token.type === "heading" ? String(token.text) : []));
  const names = headings.map((text) =>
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

/** Tables and code can be wider than a phone. They take the focus, so that the keyboard can scroll them. */
function blocks(anchors: string[]): RendererObject {
  return {
    heading({ depth, tokens }) {
      return `<h${depth} id="${anchors.shift() ?? ""}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
    },
    table(token) {
      const table = (Renderer.prototype as Renderer).table.call(this, token).replace(/<th\b[^>]*><\/th>/g, "<td></td>");
      return `<div class="table" tabindex="0">${table}</div>\n`;
    },
    code: ({ text }) => `<pre tabindex="0"><code>${escapeHtml(text)}</code></pre>\n`,
    html: ({ text }) => (text.startsWith("<!--") ? "" : escapeHtml(text)),
  };
}

function links({ root, addresses }: Contents, file: string, language: Language): RendererObject {
  const addressOf = (link: string): string | undefined => {
    if (/^(https:|#)/.test(link)) return link;
    const [path, anchor] = link.split("#") as [string, string?];
    const target = targetOf(file, path);
    const address = addresses.get(target);
    return address && isPage(target) ? inLanguage(address, language) + (anchor ? `#${anchor}` : "") : address;
  };
  return {
    // What this server does not have, such as the address of a demo on the reader's own machine, is no link.
    link({ href, tokens }) {
      const [address, words] = [addressOf(href), this.parser.parseInline(tokens)];
      return address ? `<a href="${escapeHtml(address)}">${words}</a>` : words;
    },
    image({ href, text }) {
      const target = targetOf(file, href);
      const address = addresses.get(target);
      if (!address) return escapeHtml(text);
      // With the size from the header of the PNG file, an anchor stays in view while the pictures above it load.
      const picture = readFileSync(join(root, target));
      const size = `width="${picture.readUInt32BE(16)}" height="${picture.readUInt32BE(20)}"`;
      return `<a href="${address}"><img src="${address}" alt="${escapeHtml(text)}" ${size}></a>`;
    },
  };
}
