import { i18n } from "@lingui/core";
import type messages from "../../messages/en.json";
import type refusals from "../../messages/refusals/en.json";
import { loadCatalogue, SHELL } from "./catalogues.js";

/** The key of a message. The texts are in clients/web/messages/. */
export type Key = keyof typeof messages | keyof typeof refusals;
export type Language = "ar" | "en" | "fr" | "es";
export type Values = Readonly<Record<string, string | number>>;

export const LANGUAGES: readonly Language[] = ["ar", "en", "fr", "es"];
/** The same languages as the API names them. */
export const LOCALES = ["AR", "EN", "FR", "ES"] as const;
export const LANGUAGE_NAMES: Readonly<Record<Language, string>> = {
  ar: "العربية",
  en: "English",
  fr: "Français",
  es: "Español",
};

/**
 * Locale tags for numbers and dates. Digits are always 0-9, also in Arabic, so that screens and printed documents
 * match.
 */
export const TAGS: Readonly<Record<Language, string>> = { ar: "ar-u-nu-latn", en: "en-GB", fr: "fr", es: "es" };

let current: Language = "en";

// The page shows the key and goes on, but every browser test fails.
i18n.on("missing", ({ id }) => reportError(new Error(`The message ${id} is not loaded.`)));

export const language = (): Language => current;
export const tag = (): string => TAGS[current];
/** The current language as a value of the API's `Locale` enum. */
export const locale = (): "AR" | "EN" | "FR" | "ES" => current.toUpperCase() as "EN";
export const isRightToLeft = (of: Language = current): boolean => of === "ar";

/** Each script has a catalogue with the messages that it names. A change of language loads all that are in use. */
const catalogues = new Set([SHELL]);

/** Loads the messages of a language and makes it the current one, also in the page's `lang` and `dir` attributes. */
export async function setLanguage(chosen: Language): Promise<void> {
  i18n.load(chosen, await messagesIn(chosen));
  i18n.activate(chosen, TAGS[chosen]);
  current = chosen;
  document.documentElement.lang = chosen;
  document.documentElement.dir = isRightToLeft(chosen) ? "rtl" : "ltr";
}

/** Returns the messages of all scripts in use, also of those that are imported while it waits. */
export async function messagesIn(chosen: Language): Promise<Record<string, string>> {
  const loaded = await Promise.all([...catalogues].map((catalogue) => loadCatalogue(catalogue, chosen)));
  if (loaded.length < catalogues.size) return messagesIn(chosen);
  return Object.assign({}, ...loaded) as Record<string, string>;
}

export async function loadMessages(catalogue: string): Promise<void> {
  // Added before the download, because the language can change meanwhile.
  catalogues.add(catalogue);
  i18n.load(current, await loadCatalogue(catalogue, current));
}

/**
 * Loads the messages about refusals, but waits for them only so many milliseconds, because the user must learn that something
 * was refused. Until they have arrived, the message of the general error code is shown.
 */
export async function loadRefusals(patience = 1_000): Promise<void> {
  await Promise.race([loadMessages(`${SHELL}.refusals`), new Promise((resolve) => setTimeout(resolve, patience))]);
}

/**
 * Returns a message in the current language. Values whose script runs in the other direction are isolated (U+2068,
 * U+2069), so that they do not change the order of the sentence.
 */
export function t(key: Key, values: Values = {}): string {
  const isolated = Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, typeof value === "string" ? isolate(value) : value]),
  );
  return i18n._(key, isolated);
}

/** Returns whether a message exists. Needed for keys that contain a code of the API. */
export const isKey = (key: string): key is Key => key in i18n.messages;

const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufeff]/;

function isolate(value: string): string {
  return isRightToLeft() !== RIGHT_TO_LEFT.test(value) ? `\u2068${value}\u2069` : value;
}
