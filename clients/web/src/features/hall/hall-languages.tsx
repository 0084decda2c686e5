import { type I18n, setupI18n } from "@lingui/core";
import { createContext, type CSSProperties, use, useEffect, useState } from "react";
import type { Key } from "../../parts/forms/action.js";
import { nameOf } from "../../parts/names.js";
import { useDelegationNames } from "../../parts/round-table/use-delegation-names.js";
import { isRightToLeft, type Language, language, messagesIn, TAGS, type Values } from "../../messages/messages.js";
import type { HallRoundTable } from "./types.js";

/** One of the languages that the hall screen shows at the same time. */
export interface HallLanguage {
  readonly language: Language;
  readonly t: (key: Key, values?: Values) => string;
  /** Returns the text for an enum value of the API, such as `state.OPEN`. */
  readonly enumText: (kind: string, value: string) => string;
}

/**
 * Loads the language of the URL and the working languages of the conference, in this order. Returns null until their
 * messages have loaded.
 */
export function useLoadedLanguages(working: readonly string[] | undefined): readonly HallLanguage[] | null {
  const [languages, setLanguages] = useState<readonly HallLanguage[] | null>(null);
  const wanted = working && [...new Set([language(), ...working.map((one) => one.toLowerCase())])].join(" ");
  useEffect(() => {
    if (!wanted) return;
    let isWanted = true;
    const loading = (wanted.split(" ") as Language[]).map(loadLanguage);
    void Promise.all(loading).then((loaded) => isWanted && setLanguages(loaded));
    return () => void (isWanted = false);
  }, [wanted]);
  return languages;
}

async function loadLanguage(of: Language): Promise<HallLanguage> {
  const messages = await messagesIn(of);
  const i18n: I18n = setupI18n({ locale: of, locales: TAGS[of], messages: { [of]: messages } });
  const t = (key: Key, values: Values = {}): string => i18n._(key, isolated(values));
  return {
    language: of,
    t,
    enumText: (kind, value) => (`${kind}.${value}` in messages ? t(`${kind}.${value}` as Key) : value),
  };
}

const HAS_LETTERS = /\p{L}/u;

/**
 * Isolates texts that may run in the other direction, so that they do not change the order of the sentence. Numbers
 * need no isolation.
 */
const isolated = (values: Values): Values =>
  Object.fromEntries(
    Object.entries(values).map(([name, value]) => [
      name,
      typeof value === "string" && HAS_LETTERS.test(value) ? `\u2068${value}\u2069` : value,
    ]),
  );

const HallLanguagesContext = createContext<readonly HallLanguage[]>([]);
export const HallLanguagesProvider = HallLanguagesContext.Provider;

export const useHallLanguages = (): readonly HallLanguage[] => use(HallLanguagesContext);

/** Returns the name of a delegation in one of the languages of the hall. */
export function delegationNameIn(language: Language, { seats }: HallRoundTable, delegationId: string): string {
  const delegation = seats.find((seat) => seat.delegation.id === delegationId)?.delegation;
  const name = delegation?.country?.names.find(({ locale }) => locale.toLowerCase() === language)?.name;
  return name ?? (delegation ? nameOf(delegation) : "");
}

/** The same for a delegation whose seat may have ended. It then has its name only in the language of the page. */
export function useDelegationName(roundTable: HallRoundTable, id: string | undefined): (language: Language) => string {
  const names = useDelegationNames(roundTable.seats, [id]);
  return (language) => (id ? delegationNameIn(language, roundTable, id) || (names.get(id) ?? "") : "");
}

/** The name of a delegation in all languages of the hall. */
export function DelegationName(props: { readonly roundTable: HallRoundTable; readonly delegationId: string }) {
  const nameIn = useDelegationName(props.roundTable, props.delegationId);
  return <Multilingual text={({ language }) => nameIn(language)} />;
}

/** A title in the languages of the hall in which it exists. */
export const Title = ({ of }: { readonly of: Readonly<Record<Language, string>> }) => (
  <Multilingual text={({ language }) => of[language]} />
);

/**
 * A text in every language of the hall: the first one large, the others small below it. Identical texts are shown
 * once.
 */
export function Multilingual({ text }: { readonly text: (hallLanguage: HallLanguage) => string }) {
  const all = useHallLanguages();
  const [first, ...others] = all;
  if (!first) return null;
  const shown = text(first);
  const seen = new Set([shown]);
  const further = others.filter((hallLanguage) => !seen.has(text(hallLanguage)) && seen.add(text(hallLanguage)));
  // The API repeats the original of a title for languages that lack it, so the language of a repeated text is not known.
  const languageOf = (one: HallLanguage) =>
    all.some((other) => other !== one && text(other) === text(one))
      ? {}
      : { lang: one.language, dir: isRightToLeft(one.language) ? "rtl" : "ltr" };
  // The style sheet makes long texts smaller, so that every country fits.
  const lengths = { "--letters": shown.length, "--word": Math.max(...shown.split(" ").map((word) => word.length)) };
  return (
    <span className="stacked">
      <bdi {...languageOf(first)} className="stacked-first" style={lengths as CSSProperties}>
        {shown}
      </bdi>
      {further.length > 0 && (
        <span className="stacked-others">
          {further.map((hallLanguage) => (
            <bdi key={hallLanguage.language} {...languageOf(hallLanguage)}>
              {text(hallLanguage)}
            </bdi>
          ))}
        </span>
      )}
    </span>
  );
}
