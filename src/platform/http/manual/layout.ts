import { MANUAL_PATH, SEARCH_PATH } from "./contents.js";
import { escapeHtml, inLanguage, writtenIn } from "./html.js";
import type { Navigation } from "./navigation.js";
import { STYLE } from "./style.js";
import { type Language, WORDS } from "./words.js";

/** What is the same on all pages for the readers of one language. */
export interface Frame {
  readonly language: Language;
  readonly navigation: Navigation;
  readonly hasWebApp: boolean;
}

export interface Page {
  readonly title: string;
  /** HTML, without the title. */
  readonly body: string;
  /** What the reader has typed into the search field. */
  readonly query?: string;
  /** Only for a page that is made from a file. */
  readonly source?: Source;
}

interface Source {
  readonly file: string;
  readonly address: string;
  /** Those in which the page exists. */
  readonly languages: readonly Language[];
  /** The reader's language, or else English. */
  readonly shown: Language;
  /** That of the title. */
  readonly anchor: string;
  /** HTML. */
  readonly tableOfContents: string;
}

/** Puts the header, the sidebar and the styles around a page. On a narrow screen the sidebar is a popover, which needs no script. */
export function layOut(frame: Frame, page: Page): string {
  const { language, navigation } = frame;
  const { title, body, source } = page;
  const words = WORDS[language];
  const shown = source?.shown ?? language;
  return `<!doctype html>
<html ${writtenIn(language)}>
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)} · Rotunda</title>
<link rel="icon" href="data:,">
<style>${STYLE}</style>
</head>
<body>
${header(frame, page)}
<nav id="all:pages" class="sidebar" aria-label="${words.pages}" popover>
<button popovertarget="all:pages" popovertargetaction="hide">${words.close}</button>
${navigation.sidebar(source?.file)}
</nav>
<main ${writtenIn(shown)} id="main:text" tabindex="-1">
<div>
${source ? languageChoice(language, source) : ""}
<h1${source ? ` id="${source.anchor}"` : ""}>${escapeHtml(title)}</h1>
</div>
${source?.tableOfContents ?? ""}
<div class="text">
${body}${source ? navigation.neighbours(source.file) : ""}
</div>
</main>
</body>
</html>
`;
}

/** The ids of the frame have a colon, which no anchor of a heading can have. */
function header({ language, hasWebApp }: Frame, { query = "" }: Page): string {
  const words = WORDS[language];
  return `<header>
<a class="skip" href="#main:text">${words.skip}</a>
<a class="home" href="${inLanguage(MANUAL_PATH, language)}">${words.manual}</a>
${hasWebApp ? `<a href="/">${words.app}</a>` : ""}
<form role="search" action="${SEARCH_PATH}">
<input type="search" name="q" dir="auto" value="${escapeHtml(query)}" aria-label="${words.searchManual}" required>
${language === "en" ? "" : `<input type="hidden" name="lang" value="${language}">`}
<button>${words.search}</button>
</form>
<button popovertarget="all:pages">${words.pages}</button>
</header>`;
}

function languageChoice(language: Language, { address, languages, shown }: Source): string {
  const notice =
    shown === language ? "" : `<p class="notice" ${writtenIn(language)}>${WORDS[language].onlyEnglish}</p>`;
  const choices = languages
    .filter((other) => other !== shown)
    .map((other) => `<a href="${inLanguage(address, other)}" lang="${other}">${WORDS[other].name}</a>`);
  return notice + (choices.length > 0 ? `<p class="languages">${choices.join("")}</p>` : "");
}
