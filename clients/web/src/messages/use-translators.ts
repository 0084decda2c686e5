import { setupI18n } from "@lingui/core";
import { useEffect, useState } from "react";
import { type Key, type Language, language, messagesIn, t, TAGS } from "./messages.js";

/** Says messages without arguments in one language, which need not be that of the page. */
export interface Translator {
  readonly language: Language;
  readonly say: (key: Key) => string;
}

/** Returns a translator for each language. Until their messages have arrived, returns one for the language of the page. */
export function useTranslators(languages: readonly Language[]): readonly Translator[] {
  const [loaded, setLoaded] = useState<readonly Translator[] | null>(null);
  const wanted = languages.join();
  useEffect(() => {
    let isHere = true;
    void Promise.all((wanted.split(",") as Language[]).map(loadTranslator)).then(
      (translators) => isHere && setLoaded(translators),
    );
    return () => {
      isHere = false;
    };
  }, [wanted]);
  return loaded ?? [{ language: language(), say: t }];
}

async function loadTranslator(chosen: Language): Promise<Translator> {
  const i18n = setupI18n();
  i18n.load(chosen, await messagesIn(chosen));
  i18n.activate(chosen, TAGS[chosen]);
  return { language: chosen, say: (key) => i18n._(key) };
}
