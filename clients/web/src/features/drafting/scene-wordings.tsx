import type { Locale } from "../../api/generated/types.js";
import { writtenIn } from "../../parts/languages/written-in.js";
import type { HallLanguage } from "../hall/hall-languages.js";
import { OutdatedWords } from "../hall/outdated-words.js";
import { Line } from "./brackets.js";
import { LeadIn } from "./lead-in.js";
import type { Outline, Passage } from "./outline.js";
import { useDrafting } from "./use-drafting.js";

/** A text in one of the languages of the hall. */
export interface TextInLanguage {
  readonly hallLanguage: HallLanguage;
  readonly outline: Outline;
}

/** Returns the text in the languages of the hall that have loaded, first in that of the screen. All have the same version. */
export function useTextInLanguages(outline: Outline, languages: readonly HallLanguage[]): TextInLanguage[] {
  const { id, currentVersion } = outline.text;
  const [, second, third, fourth] = languages.map(localeOf);
  const outlines = [
    outline,
    useDrafting(id, null, second ?? null).outline,
    useDrafting(id, null, third ?? null).outline,
    useDrafting(id, null, fourth ?? null).outline,
  ];
  return languages.flatMap((hallLanguage, index) => {
    const one = outlines[index];
    return one?.text.currentVersion.number === currentVersion.number ? { hallLanguage, outline: one } : [];
  });
}

const localeOf = ({ language }: HallLanguage): Locale => language.toUpperCase() as Locale;

interface PassageProps {
  readonly texts: readonly TextInLanguage[];
  readonly index: number;
  /** Whether it stands alone, without its number and after the words that lead to it. */
  readonly isAlone: boolean;
}

/** A paragraph in each language that has it, the first one large. The original has all brackets. */
export function PassageInLanguages({ texts, index, isAlone }: PassageProps) {
  const { outline: own } = texts[0]!;
  const from = own.text.currentVersion.originalLocale;
  const { own: line } = own.passages[index]!;
  // The screen's own text has the original of what is not translated, so that does not wait for another language.
  const isOriginalFirst = line.locale === from;
  const shown = texts.flatMap(({ hallLanguage, outline }, place) => {
    const passage = outline.passages[index]!;
    const wanted = place === 0 && isOriginalFirst ? from : localeOf(hallLanguage);
    const isShown = passage.own.locale === wanted && (place === 0 || wanted !== from || !isOriginalFirst);
    return isShown ? { hallLanguage, outline, passage, wanted } : [];
  });
  return (
    <>
      {shown.map(({ hallLanguage, outline, passage, wanted }, place) => (
        <div key={wanted} className={place === 0 ? "hall-first" : "hall-further"} {...writtenIn(wanted)}>
          {isAlone && <LeadIn outline={outline} passage={passage} />}
          <div className="brackets" data-labelled={!isAlone || undefined}>
            {passage.lines
              .filter((one) => place === 0 || one.locale === wanted)
              .map((one) => (
                <Line key={one.key} line={one} open={outline.amendments} hasLabel={!isAlone} />
              ))}
            {passage.own.outdated && wanted !== from && (
              <p className="hall-state-note">{hallLanguage.t("drafting.hall.outdated")}</p>
            )}
            {lacksChanges(passage, wanted) && (
              <p className="hall-state-note">{hallLanguage.t("drafting.hall.untranslated")}</p>
            )}
          </div>
        </div>
      ))}
      {texts.map(({ hallLanguage: { language, t }, outline }) => {
        const { outdated, locale } = outline.passages[index]!.own;
        return (
          outdated &&
          locale === from && (
            <OutdatedWords
              key={language}
              words={outdated.text}
              language={language}
              note={t("drafting.hall.outdated")}
            />
          )
        );
      })}
    </>
  );
}

const lacksChanges = ({ lines }: Passage, wanted: Locale): boolean =>
  lines.some((one) => one.locale !== wanted || one.untranslated.length > 0);
