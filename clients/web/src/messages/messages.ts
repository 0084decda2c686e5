import { i18n } from "@lingui/core";
import type privacy from "../../messages/privacy/en.json";
import type tokens from "../../messages/tokens/en.json";
import type amendInWord from "../../messages/amendInWord/en.json";
import type breakout from "../../messages/breakout/en.json";
import type comments from "../../messages/comments/en.json";
import type conclusions from "../../messages/conclusions/en.json";
import type conference from "../../messages/conference/en.json";
import type consultation from "../../messages/consultation/en.json";
import type corrections from "../../messages/corrections/en.json";
import type corrigenda from "../../messages/corrigenda/en.json";
import type delegate from "../../messages/delegate/en.json";
import type demo from "../../messages/demo/en.json";
import type drafting from "../../messages/drafting/en.json";
import type facilitator from "../../messages/facilitator/en.json";
import type files from "../../messages/files/en.json";
import type groups from "../../messages/groups/en.json";
import type hall from "../../messages/hall/en.json";
import type identity from "../../messages/identity/en.json";
import type join from "../../messages/join/en.json";
import type joining from "../../messages/joining/en.json";
import type start from "../../messages/start/en.json";
import type takingPart from "../../messages/takingPart/en.json";
import type lobby from "../../messages/lobby/en.json";
import type mail from "../../messages/mail/en.json";
import type notices from "../../messages/notices/en.json";
import type otherSteps from "../../messages/otherSteps/en.json";
import type planning from "../../messages/planning/en.json";
import type presentation from "../../messages/presentation/en.json";
import type priorities from "../../messages/priorities/en.json";
import type programme from "../../messages/programme/en.json";
import type queue from "../../messages/queue/en.json";
import type proposals from "../../messages/proposals/en.json";
import type reading from "../../messages/reading/en.json";
import type refusals from "../../messages/refusals/en.json";
import type search from "../../messages/search/en.json";
import type secretariat from "../../messages/secretariat/en.json";
import type shell from "../../messages/shell/en.json";
import type motions from "../../messages/motions/en.json";
import type references from "../../messages/references/en.json";
import type strawPoll from "../../messages/strawPoll/en.json";
import type structure from "../../messages/structure/en.json";
import type textPanel from "../../messages/textPanel/en.json";
import type texts from "../../messages/texts/en.json";
import type translation from "../../messages/translation/en.json";
import type upload from "../../messages/upload/en.json";
import type webhooks from "../../messages/webhooks/en.json";
import type writing from "../../messages/writing/en.json";
import { loadCatalogue } from "./catalogues.js";

/**
 * Messages are loaded in parts: one for each page, which is loaded with the page, "shell", which is always loaded, and
 * "refusals", which is loaded when the server first refuses something.
 */
export type Part =
  | "shell"
  | "facilitator"
  | "delegate"
  | "demo"
  | "amendInWord"
  | "drafting"
  | "files"
  | "groups"
  | "hall"
  | "identity"
  | "join"
  | "joining"
  | "start"
  | "takingPart"
  | "lobby"
  | "mail"
  | "search"
  | "secretariat"
  | "motions"
  | "references"
  | "strawPoll"
  | "structure"
  | "textPanel"
  | "texts"
  | "translation"
  | "privacy"
  | "tokens"
  | "upload"
  | "webhooks"
  | "writing"
  | "breakout"
  | "comments"
  | "conclusions"
  | "conference"
  | "consultation"
  | "corrections"
  | "corrigenda"
  | "notices"
  | "otherSteps"
  | "planning"
  | "presentation"
  | "priorities"
  | "programme"
  | "queue"
  | "proposals"
  | "reading"
  | "refusals";
/** The key of a message. The texts are in clients/web/messages/PART/LANGUAGE.json. */
export type Key = keyof (typeof shell &
  typeof facilitator &
  typeof delegate &
  typeof demo &
  typeof drafting &
  typeof files &
  typeof groups &
  typeof hall &
  typeof identity &
  typeof join &
  typeof joining &
  typeof start &
  typeof takingPart &
  typeof lobby &
  typeof mail &
  typeof search &
  typeof secretariat &
  typeof motions &
  typeof references &
  typeof strawPoll &
  typeof structure &
  typeof textPanel &
  typeof texts &
  typeof translation &
  typeof privacy &
  typeof tokens &
  typeof upload &
  typeof webhooks &
  typeof writing &
  typeof amendInWord &
  typeof breakout &
  typeof comments &
  typeof conclusions &
  typeof conference &
  typeof consultation &
  typeof corrections &
  typeof corrigenda &
  typeof notices &
  typeof otherSteps &
  typeof planning &
  typeof presentation &
  typeof priorities &
  typeof programme &
  typeof queue &
  typeof proposals &
  typeof reading &
  typeof refusals);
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

export const language = (): Language => current;
export const tag = (): string => TAGS[current];
/** The current language as a value of the API's `Locale` enum. */
export const locale = (): "AR" | "EN" | "FR" | "ES" => current.toUpperCase() as "EN";
export const isRightToLeft = (of: Language = current): boolean => of === "ar";

/** The parts that this page uses. A change of language loads them all. */
const usedParts = new Set<Part>(["shell"]);

/** Loads the messages of a language and makes it the current one, also in the page's `lang` and `dir` attributes. */
export async function setLanguage(chosen: Language): Promise<void> {
  await Promise.all([...usedParts].map((part) => load(part, chosen)));
  i18n.activate(chosen, TAGS[chosen]);
  current = chosen;
  document.documentElement.lang = chosen;
  document.documentElement.dir = isRightToLeft(chosen) ? "rtl" : "ltr";
}

/** Loads a page together with its messages: `lazy(() => withMessages("hall", import("./hall/hall.js")))`. */
export async function withMessages<Page>(part: Part, page: Promise<Page>): Promise<Page> {
  const [loaded] = await Promise.all([page, loadMessages(part)]);
  return loaded;
}

export async function loadMessages(part: Part): Promise<void> {
  // Added before the download, because the language can change meanwhile.
  usedParts.add(part);
  await load(part, current);
  i18n.activate(current, TAGS[current]);
}

/**
 * Loads the messages about refusals, but waits for them at most one second, because the user must learn at once that something was
 * refused. Until they have arrived, the message of the general error code is shown.
 */
export async function loadRefusals(): Promise<void> {
  const loading = loadMessages("refusals");
  await Promise.race([loading, new Promise((resolve) => setTimeout(resolve, 1_000))]);
}

async function load(part: Part, chosen: Language): Promise<void> {
  i18n.load(chosen, await loadCatalogue(part, chosen));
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
