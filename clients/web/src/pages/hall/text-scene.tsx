import { Fragment, useCallback, useState } from "react";
import type { HallTextQuery, Locale } from "../../api/generated/types.js";
import { type Language, t } from "../../messages/messages.js";
import { Corrected } from "../../parts/text/corrected.js";
import { ParagraphLine } from "../../parts/text/paragraph-line.js";
import { Title, useHallLanguages } from "../../features/hall/hall-languages.js";
import { OutdatedWords } from "../../features/hall/outdated-words.js";
import { PageNumber, usePagination } from "../../features/hall/pagination.js";

type Text = NonNullable<HallTextQuery["recommendation"]>;

/** Largest and smallest text size, as fractions of the screen height. */
const SIZES = { largest: 1 / 22, smallest: 1 / 34 };

/** A long text is laid out in parts of so many paragraphs, because the time for hundreds of pages grows with their square. */
const PART = 40;

/** A recommendation, in the largest text size that fits. Each paragraph is followed by its further languages. */
export function TextScene({ text }: { readonly text: Text }) {
  const { currentVersion: version } = text;
  const parts = Math.ceil(version.paragraphs.length / PART);
  const [turns, setTurns] = useState(0);
  const turn = useCallback(() => setTurns((before) => before + 1), []);
  const part = turns % parts;
  const paragraphs = version.paragraphs.slice(part * PART, (part + 1) * PART);
  const { box, page, pages } = usePagination(JSON.stringify(paragraphs), SIZES, parts > 1 ? turn : undefined);
  return (
    <>
      <p className="hall-headline">
        <Title of={text} />
      </p>
      <div className="hall-paged">
        <div ref={box} className="hall-text-columns">
          {part === 0 && <Corrected text={text} paragraphId={null} />}
          {paragraphs.map((paragraph) => (
            <Fragment key={paragraph.paragraphId}>
              <InLanguages paragraph={paragraph} version={version} />
              <Corrected text={text} paragraphId={paragraph.paragraphId} />
            </Fragment>
          ))}
        </div>
      </div>
      <PageNumber page={page} pages={pages} part={parts > 1 && t("hall.part", { part: part + 1, parts })} />
    </>
  );
}

type Version = Text["currentVersion"];

/** The original stands for the languages that lack the paragraph. Identical words are shown once. */
function InLanguages({ paragraph, version }: { paragraph: Version["paragraphs"][number]; version: Version }) {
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
