import { type Language, language, LANGUAGES } from "../messages/messages.js";

/**
 * Returns the language in the path, such as `ar` for `/ar/table/…`. If there is none, returns the language that the
 * server set on the page.
 */
export function languageOfPath(path: string): Language {
  const named = path.split("/")[1];
  const isLanguage = (value: string | undefined): value is Language => LANGUAGES.includes(value as Language);
  if (isLanguage(named)) return named;
  return isLanguage(document.documentElement.lang) ? document.documentElement.lang : "en";
}

/** Returns the path of the same page in another language. */
export function pathIn(language: Language, path: string): string {
  const [, named, ...rest] = path.split("/");
  const isNamed = LANGUAGES.includes(named as Language);
  return `/${[language, ...(isNamed ? rest : [named, ...rest])].filter(Boolean).join("/")}`;
}

/** Returns the link that opens one text of a round table. */
export const linkToText = (roundTableId: string, textId: string): string =>
  `${location.origin}${pathIn(language(), `/table/${roundTableId}/text/${textId}`)}`;

/** Returns a link that signs in with an access code and opens a page: see `takeCode`. The server knows most pages only with a language. */
export const signInLink = (accessCode: string, path = "/", origin = location.origin): string =>
  `${origin}${path === "/" ? path : pathIn(language(), path)}#code=${encodeURIComponent(accessCode)}`;

/**
 * Returns the access code in the URL of a badge or link (`#code=…`) or in the link of a mail (`#invitation=…`), and removes it from the address bar; null if there
 * is none. Browsers do not send the part after `#` to the server, so the code never appears in a log.
 */
export function takeCode(name: "code" | "invitation" = "code"): string | null {
  const code = new URLSearchParams(location.hash.slice(1)).get(name);
  if (code !== null) history.replaceState(null, "", location.pathname + location.search);
  return code;
}

/** The `state` of a link to a text. The text then opens also if the user already reads something else at that round table. */
export const OPENS_TEXT = "opensText";
