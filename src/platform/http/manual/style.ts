import { createHash } from "node:crypto";

/** The colours are those of the web app. */
export const STYLE = `
:root { color-scheme: light dark; --paper: #fff; --sunk: #edf0f4; --ink: #131c28; --line: #d8dee6; --action: #12406f; }
:root { --soft: #4a5768; --edge: #76828f; --mark: #fdeeb3; }
@media screen and (prefers-color-scheme: dark) {
  :root { --paper: #141d29; --sunk: #1c2735; --ink: #eef2f7; --line: #2b3848; --action: #9cc8f5; }
  :root { --soft: #aab6c5; --mark: #54450f; }
}
* { box-sizing: border-box; }
body { max-inline-size: 84rem; margin: auto; padding: 0 16px; background: var(--paper); color: var(--ink); }
body { font: 1rem/1.625 system-ui, "Noto Sans", "Noto Sans Arabic", sans-serif; overflow-wrap: break-word; }
main:lang(ar) { font-size: 1.125rem; line-height: 1.8; }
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
pre, .notice { padding: 12px; border-radius: 8px; background: var(--sunk); }
pre, .table { overflow-x: auto; margin-block: 16px; }
table { border-collapse: collapse; }
th, td { padding: 8px; border-block-end: 1px solid var(--line); vertical-align: top; }
th:not([align]) { text-align: start; }
mark { background: var(--mark); color: inherit; font-weight: 600; }
:focus-visible { outline: 2px solid var(--action); outline-offset: 2px; }
main { padding-block-end: 48px; }
main:focus-visible { outline: none; }
input, button { min-block-size: 44px; padding-inline: 12px; border: 1px solid var(--edge); border-radius: 8px; }
input, button { background: var(--paper); color: inherit; font: inherit; }
button, summary { cursor: pointer; }
nav ul, .results { margin: 0; padding: 0; list-style: none; }
nav li { margin: 0; }
nav a { display: block; text-decoration: none; }
nav a:hover { text-decoration: underline; }

header { display: flex; flex-wrap: wrap; align-items: center; gap: 0 8px; padding-block: 4px 12px; }
header { border-block-end: 1px solid var(--line); }
header a { padding-block: 10px; }
header form { display: flex; flex: 1 0 100%; gap: 8px; }
header input { flex: 1; inline-size: 0; }
header > button { flex: 1; margin-block-start: 8px; }
.home { margin-inline-end: auto; font-weight: 600; text-decoration: none; }
.skip { position: absolute; inset-block-start: 4px; padding-inline: 12px; background: var(--paper); }
.skip:not(:focus) { translate: 0 -200%; }
.languages { display: flex; gap: 16px; margin-block: 16px -16px; }

.sidebar { inset-inline: 0 auto; inline-size: min(20rem, 88vw); block-size: 100%; margin: 0; padding: 16px; border: 0; }
.sidebar { background: var(--paper); color: inherit; font-size: 0.9375rem; line-height: 1.4; }
.sidebar::backdrop { background: #0008; }
.sidebar button { display: block; margin-block-end: 8px; margin-inline-start: auto; }
.sidebar a, .sidebar summary { padding: 12px 8px; border-radius: 8px; color: inherit; }
.sidebar summary { margin-block-start: 4px; font-weight: 600; }
.sidebar details a { padding-inline-start: 24px; }
.sidebar [aria-current] { background: var(--sunk); color: var(--action); font-weight: 600; }

.contents { margin-block: 16px; padding-inline: 12px; border-inline-start: 2px solid var(--line); }
.contents { font-size: 0.9375rem; line-height: 1.4; }
.contents a { padding-block: 6px; }
.contents .minor { display: none; padding-inline-start: 16px; }
.neighbours { display: grid; grid-template-columns: repeat(2, minmax(0, 1fr)); gap: 12px; margin-block-start: 48px; }
.neighbours a { padding: 12px; border: 1px solid var(--line); border-radius: 8px; line-height: 1.4; }
.neighbours [rel="next"] { grid-column: 2; text-align: end; }
small { display: block; color: var(--soft); font-size: 0.875rem; }
.results li { margin-block: 24px; }
.results h2 { margin: 0; font-size: 1.125rem; }
.results p { margin-block: 4px 0; }

@media screen and (min-width: 56rem) {
  body { display: grid; grid-template: auto 1fr / 17rem minmax(0, 1fr); column-gap: 32px; }
  header { grid-column: 1 / -1; column-gap: 24px; padding-block: 12px; }
  header form { flex: 0 1 24rem; }
  header > button, .sidebar:not(:popover-open) button { display: none; }
  .sidebar:not(:popover-open) { display: block; position: sticky; inset: 0 auto auto; inline-size: auto; }
  .sidebar:not(:popover-open) { block-size: fit-content; max-block-size: 100vh; padding: 24px 4px; }
  .sidebar a, .sidebar summary { padding-block: 5px; }
}
@media screen and (min-width: 75rem) {
  main { display: grid; grid-template: auto 1fr / minmax(0, 1fr) 13rem; column-gap: 32px; }
  .text { grid-column: 1; }
  .contents { grid-area: 1 / 2 / 3; align-self: start; position: sticky; inset-block-start: 16px; margin-block: 32px 0; }
  .contents { max-block-size: calc(100vh - 32px); overflow-y: auto; }
  .contents .minor { display: block; }
}
@media print {
  header, .sidebar, .contents, .neighbours, .languages, .notice { display: none; }
  pre { white-space: pre-wrap; }
  pre, .table { overflow: visible; }
  h1, h2, h3 { break-after: avoid; }
}
`;

/** The Content-Security-Policy. The manual shares its origin with the web app's access tokens, so it may run no script. */
export const POLICY = [
  "default-src 'none'",
  `style-src 'sha256-${createHash("sha256").update(STYLE).digest("base64")}'`,
  "img-src 'self' data:",
  "frame-ancestors 'none'",
  "base-uri 'none'",
  "form-action 'self'",
].join("; ");
