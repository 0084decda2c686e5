import { createHash } from "node:crypto";
import { MANUAL_PATH } from "./contents.js";

export const LANGUAGES = ["ar", "en", "fr", "es"] as const;
export type Language = (typeof LANGUAGES)[number];

interface Page {
  readonly address: string;
  readonly title: string;
  /** HTML. */
  readonly body: string;
  /** The language of the reader. */
  readonly language: Language;
  /** Those in which the page exists. If the reader's is not among them, the body is English. */
  readonly languages: readonly Language[];
}

/** Puts the header and the styles around the body of a page. */
export function layOut({ address, title, body, language, languages }: Page): string {
  const words = WORDS[language];
  const shown = languages.includes(language) ? language : "en";
  const choices = languages
    .filter((other) => other !== shown)
    .map((other) => `<a href="${inLanguage(address, other)}" lang="${other}">${WORDS[other].name}</a>`);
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
<header>
<nav><a href="${inLanguage(MANUAL_PATH, language)}">${words.manual}</a>${choices.join("")}</nav>
${shown === language ? "" : `<p>${words.onlyEnglish}</p>`}
</header>
<main ${writtenIn(shown)}>
${body}</main>
</body>
</html>
`;
}

export function missingPage(language: Language): string {
  const title = WORDS[language].missing;
  return layOut({ address: MANUAL_PATH, title, body: `<h1>${title}</h1>`, language, languages: [language] });
}

export const inLanguage = (address: string, language: Language): string =>
  language === "en" ? address : `${address}?lang=${language}`;

export const escapeHtml = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const writtenIn = (language: Language): string => `lang="${language}" dir="${language === "ar" ? "rtl" : "ltr"}"`;

const WORDS: Readonly<Record<Language, Record<"name" | "manual" | "onlyEnglish" | "missing", string>>> = {
  ar: {
    name: "العربية",
    manual: "دليل Rotunda",
    onlyEnglish: "هذه الصفحة متاحة بالإنكليزية فقط.",
    missing: "هذه الصفحة غير موجودة في الدليل",
  },
  en: { name: "English", manual: "Rotunda manual", onlyEnglish: "", missing: "The manual has no such page" },
  fr: {
    name: "Français",
    manual: "Manuel de Rotunda",
    onlyEnglish: "Cette page n’existe qu’en anglais.",
    missing: "Cette page ne figure pas dans le manuel",
  },
  es: {
    name: "Español",
    manual: "Manual de Rotunda",
    onlyEnglish: "Esta página solo está disponible en inglés.",
    missing: "Esta página no figura en el manual",
  },
};

/** The colours are those of the web app. */
const STYLE = `
:root { color-scheme: light dark; --paper: #fff; --sunk: #edf0f4; --ink: #131c28; --line: #d8dee6; --action: #12406f; }
@media screen and (prefers-color-scheme: dark) {
  :root { --paper: #141d29; --sunk: #1c2735; --ink: #eef2f7; --line: #2b3848; --action: #9cc8f5; }
}
* { box-sizing: border-box; }
body { max-inline-size: 50rem; margin: auto; padding: 0 16px 48px; background: var(--paper); color: var(--ink); }
body { font: 1rem/1.625 system-ui, "Noto Sans", "Noto Sans Arabic", sans-serif; overflow-wrap: break-word; }
main:lang(ar) { font-size: 1.125rem; line-height: 1.8; }
nav { display: flex; flex-wrap: wrap; column-gap: 12px; border-block-end: 1px solid var(--line); }
nav a { padding-block: 12px; }
nav a:first-child { margin-inline-end: auto; font-weight: 600; }
a { color: var(--action); }
h1, h2, h3 { margin-block: 32px 8px; line-height: 1.3; scroll-margin-block-start: 16px; }
h1, h2, h3, strong, th { font-weight: 600; }
h1 { font-size: 1.75rem; }
h2 { font-size: 1.25rem; }
h3 { font-size: 1rem; }
ul, ol { padding-inline-start: 24px; }
li { margin-block: 8px; }
img { max-inline-size: 100%; block-size: auto; border: 1px solid var(--line); border-radius: 8px; }
code { font: 0.875em ui-monospace, monospace; unicode-bidi: isolate; }
pre, code { direction: ltr; }
pre, header p { padding: 12px; border-radius: 8px; background: var(--sunk); }
pre, .table { overflow-x: auto; margin-block: 16px; }
table { border-collapse: collapse; }
th, td { padding: 8px; border-block-end: 1px solid var(--line); vertical-align: top; }
th:not([align]) { text-align: start; }
@media print { header { display: none; } pre { white-space: pre-wrap; } }
`;

/** The Content-Security-Policy. The manual shares its origin with the web app's access tokens, so it may run no script. */
export const POLICY = [
  "default-src 'none'",
  `style-src 'sha256-${createHash("sha256").update(STYLE).digest("base64")}'`,
  "img-src 'self' data:",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");
