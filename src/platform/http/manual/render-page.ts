import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Marked, Renderer, type RendererObject } from "marked";
import { type Contents, isPage, markdownOf, targetOf, titleOf } from "./contents.js";
import { escapeHtml, inLanguage } from "./html.js";
import type { Page } from "./layout.js";
import { tableOfContents } from "./navigation.js";
import { fileIn, languagesOf, sectionsOf } from "./sections.js";
import type { Language } from "./words.js";

/** Makes a page from its Markdown. Without a translation, the text is English. */
export function renderPage(contents: Contents, file: string, language: Language): Page {
  const { root } = contents;
  const languages = languagesOf(root, file);
  const shown = languages.includes(language) ? language : "en";
  const markdown = markdownOf(root, fileIn(file, shown));
  const sections = sectionsOf(root, file, shown);
  const [anchor = "", ...anchors] = sections.map((section) => section.anchor);
  const renderer = { ...blocks(anchors), ...links(contents, file, language) };
  const address = contents.addresses.get(file)!;
  return {
    title: titleOf(markdown),
    body: new Marked({ renderer }).parse(markdown.replace(/^# .+/m, ""), { async: false }),
    source: { file, address, languages, shown, anchor, tableOfContents: tableOfContents(sections, shown) },
  };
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
