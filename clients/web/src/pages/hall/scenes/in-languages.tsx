import type { HallParagraphFragment, HallVersionFragment, Locale } from "../../../api/generated/types.js";
import { useHallLanguages } from "../../../features/hall/hall-languages.js";
import { OutdatedWords } from "../../../features/hall/outdated-words.js";
import type { Language } from "../../../messages/messages.js";
import { ParagraphLine } from "../../../parts/text/paragraph-line.js";

interface InLanguagesProps {
  readonly paragraph: HallParagraphFragment;
  readonly version: HallVersionFragment;
}

/** A paragraph in the languages of the hall. The original stands for those that lack it. Identical words are shown once. */
export function InLanguages({ paragraph, version }: InLanguagesProps) {
  const { paragraphId, level, texts } = paragraph;
  const languages = useHallLanguages();
  const outdatedIn = (language: Language): string | undefined => {
    const own = version.languages.find(({ locale }) => languageOf(locale) === language);
    return [...(own?.outdated ?? []), ...(own?.keptAfterCorrection ?? [])].find(
      (one) => one.paragraphId === paragraphId,
    )?.text;
  };
  const original = texts.find(({ locale }) => locale === version.originalLocale)!;
  const currentIn = (language: Language) =>
    !outdatedIn(language) && texts.find(({ locale }) => languageOf(locale) === language);
  const all = languages.map(({ language }) => currentIn(language) || original);
  const shown = all.filter(({ text }, place) => all.findIndex((one) => one.text === text) === place);
  return (
    <>
      {shown.map(({ locale, text }, place) => (
        <div key={locale} className={place === 0 ? "hall-first" : "hall-further"}>
          <ParagraphLine level={level} label={paragraph[languageOf(locale)]} lang={languageOf(locale)} headingLevel={2}>
            {text}
          </ParagraphLine>
        </div>
      ))}
      {languages.map(({ language, t: say }) => {
        const words = outdatedIn(language);
        return words && <OutdatedWords key={language} words={words} language={language} note={say("hall.outdated")} />;
      })}
    </>
  );
}

const languageOf = (locale: Locale): Language => locale.toLowerCase() as Language;
