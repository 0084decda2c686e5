import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";

const here = dirname(fileURLToPath(import.meta.url));
export const LANGUAGES = ["ar", "en", "fr", "es"];
const NAMES = { ar: "العربية", en: "English", fr: "Français", es: "Español" };

/**
 * Returns the page in one language, with its direction and with a sign-in form that people can read and fill in before scripts
 * have loaded. `head` is added at the end of the page's head.
 */
export function inLanguage(page, language, head = "") {
  const messages = JSON.parse(readFileSync(join(here, `messages/${language}.json`), "utf8"));
  const values = {
    LANG: language,
    DIR: language === "ar" ? "rtl" : "ltr",
    LOADING: html(messages["page.loading"]),
    NOSCRIPT: html(messages["page.noScript"]),
    LANGUAGE_MENU: languageMenu(messages, language),
    SIGN_IN: signInForm(messages),
  };
  return page
    .replace("</head>", `${head}</head>`)
    .replaceAll(/%(LANG|DIR|LOADING|NOSCRIPT|LANGUAGE_MENU|SIGN_IN)%/g, (_, key) => values[key]);
}

/** The same menu as in parts/frame/strip.tsx. */
function languageMenu(messages, language) {
  const links = LANGUAGES.map(
    (one) => `<a href="/${one}" lang="${one}"${one === language ? ' aria-current="true"' : ""}>${NAMES[one]}</a>`,
  );
  return `<details class="menu early-door"><summary>${NAMES[language]}
<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d="M6 9l6 6 6-6" /></svg></summary><div class="menu-card">
<nav class="languages" aria-label="${html(messages["page.languages"])}">${links.join(" ")}</nav></div></details>`;
}

/**
 * The same form as in pages/sign-in/access-code-form.tsx, but without a form element, so that the browser cannot submit the
 * code on its own.
 */
function signInForm(messages) {
  return `<main class="door early-door"><div class="door-card"><h1>${html(messages["signIn.title"])}</h1>
<p>${html(messages["signIn.words"])}</p><div class="code-form"><label for="early-code">${html(messages["signIn.code"])}</label>
<input id="early-code" dir="ltr" autocomplete="one-time-code" autocapitalize="none" autocorrect="off" spellcheck="false" />
<button type="button" class="button is-main is-wide">${html(messages["signIn.enter"])}</button></div></div></main>`;
}

const html = (text) => text.replaceAll(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
