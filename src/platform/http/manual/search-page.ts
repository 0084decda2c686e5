import { escapeHtml, inLanguage, writtenIn } from "./html.js";
import type { Page } from "./layout.js";
import type { Results } from "./search-index.js";
import { type Language, WORDS } from "./words.js";

export function searchPage(query: string, { outcome, isShortened, count, best }: Results, language: Language): Page {
  const words = WORDS[language];
  const shown = count > best.length ? ` · ${words.shown} ${best.length}` : "";
  const body = [
    isShortened ? `<p class="notice">${words.shortened}</p>` : "",
    `<p>${outcome === "found" ? `${words.found} ${count}${shown}` : words[outcome]}</p>`,
    count > 0 ? `<ol class="results">${best.map((result) => item(result, language)).join("\n")}</ol>` : "",
  ];
  return { title: words.searchManual, body: body.join("\n"), query };
}

/** The link opens the text that was found, and keeps the reader's language where that shows the same text. */
function item({ entry, excerpt }: Results["best"][number], reader: Language): string {
  const language = entry.language === "en" && !entry.languages.includes(reader) ? reader : entry.language;
  const address = `${inLanguage(entry.address, language)}#${entry.anchor}`;
  const place = [entry.language === "en" && entry.group, entry.depth > 1 && entry.title].filter(Boolean).join(" › ");
  const pieces = excerpt.map(({ text, isMatch }) => (isMatch ? `<mark>${escapeHtml(text)}</mark>` : escapeHtml(text)));
  return `<li ${writtenIn(entry.language)}><small>${escapeHtml(place)}</small>
<h2><a href="${address}">${escapeHtml(entry.heading)}</a></h2><p>${pieces.join("")}</p></li>`;
}
