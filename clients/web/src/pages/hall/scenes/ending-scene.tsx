import "./ending-scene.css";
import type { ReactNode } from "react";
import type { Locale } from "../../../api/generated/types.js";
import { type Agreed, type Ranking, resultOf, type Text, type Titled } from "../../../features/ending/agreed.js";
import { AdoptedWording, NotAgreed, RankedTopics, Seal } from "../../../features/ending/ending-parts.js";
import { shortWordingOf, useAgreed } from "../../../features/ending/use-agreed.js";
import { Multilingual, useHallLanguages } from "../../../features/hall/hall-languages.js";
import { PageNumber, usePagination } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { isRightToLeft, type Language, t } from "../../../messages/messages.js";
import { Mark } from "../../../parts/ballot/mark.js";
import { isLong } from "../../../parts/round-table/topic-title.js";
import { BreakScene } from "./break-scene.js";

/** Largest and smallest text size, as fractions of the screen height. */
const SIZES = { largest: 1 / 28, smallest: 1 / 34 };

/** Of more texts, only titles and results are shown, so that the room sees them all before it leaves. */
const TEXTS_WITH_WORDING = 4;

/** More wordings, in all languages together, follow the list of titles, so that the first page has all titles. */
const INLINE_WORDINGS = 2;

/** "What we agreed". A round table without any priority or text only says that it has ended. */
export function EndingScene({ roundTable }: { readonly roundTable: HallRoundTable }) {
  const [agreed, ...others] = useAgreedInHall(roundTable.id);
  const texts = agreed?.isAboutTexts ? [...agreed.adopted, ...agreed.notAdopted, ...agreed.undecided] : [];
  if (!agreed || agreed.rankings.length + texts.length === 0)
    return <BreakScene kind="closed" roundTable={roundTable} />;
  const all = [agreed, ...others.flatMap((other) => other ?? [])];
  const titles = new Map(all.map((inLanguage) => [inLanguage.language, titlesOf(inLanguage)]));
  const titleOf = ({ id, title }: Titled): ReactNode => (
    <Multilingual text={({ language }) => titles.get(language)?.get(id) ?? title} />
  );
  // In four languages, one long idea or its heading would fill a page.
  const titleIn = (ranking: Ranking, titled: Titled): ReactNode =>
    (titled === ranking ? ranking.topics : [titled]).some(({ title }) => isLong(title)) ? (
      <bdi>{titled.title}</bdi>
    ) : (
      titleOf(titled)
    );
  return (
    <>
      <div className="hall-ending-head">
        <Seal />
        <h2 className="hall-headline">
          <Multilingual text={({ t }) => t("ending.title")} />
        </h2>
        <p>{t("hall.closed")}</p>
      </div>
      <div className="hall-paged hall-ending">
        {agreed.rankings.length > 0 && (
          <Column heading={t("ending.priorities")} content={all.map(({ rankings }) => rankings)}>
            {agreed.rankings.map((ranking) => (
              <RankedTopics key={ranking.id} ranking={ranking} titleOf={(titled) => titleIn(ranking, titled)} />
            ))}
          </Column>
        )}
        {agreed.isAboutTexts && (
          <Column heading={t("ending.adopted")} content={all}>
            <Texts all={all} titleOf={titleOf} />
          </Column>
        )}
      </div>
    </>
  );
}

interface AgreedInLanguage extends Agreed {
  readonly language: Language;
}

/** Returns it in each language of the hall, in their order; null while it loads. */
function useAgreedInHall(id: string): (AgreedInLanguage | null)[] {
  const languages = useHallLanguages();
  const readingOf = (wanted: Language) => {
    const found = languages.find(({ language }) => language === wanted);
    return found ? { locale: wanted.toUpperCase() as Locale, t: found.t } : null;
  };
  const loaded: Record<Language, Agreed | null> = {
    ar: useAgreed(id, readingOf("ar")).agreed,
    en: useAgreed(id, readingOf("en")).agreed,
    es: useAgreed(id, readingOf("es")).agreed,
    fr: useAgreed(id, readingOf("fr")).agreed,
  };
  return languages.map(({ language }) => loaded[language] && { ...loaded[language], language });
}

function titlesOf({ rankings, adopted, notAdopted, undecided }: Agreed): Map<string, string> {
  const titled = [...rankings, ...rankings.flatMap(({ topics }) => topics), ...adopted, ...notAdopted, ...undecided];
  return new Map(titled.map(({ id, title }) => [id, title]));
}

interface TextsProps {
  /** The first one is in the language of the screen. */
  readonly all: readonly AgreedInLanguage[];
  readonly titleOf: (titled: Titled) => ReactNode;
}

/** The adopted texts with their regions, and their words in each language of the hall in which they exist. */
function Texts({ all, titleOf }: TextsProps) {
  const agreed = all[0]!;
  const copiesOf = ({ id }: Titled): Text[] => all.flatMap(({ adopted }) => adopted.filter((text) => text.id === id));
  const wordings = (agreed.adopted.length <= TEXTS_WITH_WORDING ? agreed.adopted : []).flatMap((text) => {
    const found = copiesOf(text).flatMap((copy) => {
      const wording = shortWordingOf(copy);
      return wording ? { id: text.id, title: copy.title, wording } : [];
    });
    return found.filter(
      ({ wording }, index) => found.findIndex((other) => other.wording.locale === wording.locale) === index,
    );
  });
  const isInline = wordings.length <= INLINE_WORDINGS;
  return (
    <>
      {agreed.adopted.map((text) => (
        <article key={text.id}>
          <div className="ending-card-head">
            <h3>
              <Mark kind="FOR" />
              {titleOf(text)}
            </h3>
            <p className="ending-note">{resultOf(text)}</p>
          </div>
          <Origin text={text} all={all} />
          {wordings.map(
            ({ id, wording }) =>
              isInline &&
              id === text.id && <AdoptedWording key={wording.locale} wording={wording} isUntranslated={false} />,
          )}
        </article>
      ))}
      {!isInline &&
        wordings.map(({ id, title, wording }) => (
          <article key={`${id} ${wording.locale}`}>
            <h3 dir="auto">{title}</h3>
            <AdoptedWording wording={wording} isUntranslated={false} />
          </article>
        ))}
      <NotAgreed agreed={agreed} titleOf={titleOf} />
    </>
  );
}

function Origin({ text, all }: Pick<TextsProps, "all"> & { readonly text: Text }) {
  if (text.originRegions.length === 0) return null;
  const namesIn = (wanted: Language): string => {
    const copy = all.find(({ language }) => language === wanted)?.adopted.find(({ id }) => id === text.id);
    return (copy ?? text).originRegions.map(({ name }) => name).join(isRightToLeft(wanted) ? "، " : ", ");
  };
  return (
    <p className="ending-origin">
      <Multilingual text={({ language, t }) => t("ending.from", { names: namesIn(language) })} />
    </p>
  );
}

interface ColumnProps {
  readonly heading: string;
  /** The pages are counted again when it changes. */
  readonly content: object;
  readonly children: ReactNode;
}

/** The heading turns with the first page, because later ones can list what was not adopted. */
function Column({ heading, content, children }: ColumnProps) {
  const { box, page, pages } = usePagination(JSON.stringify(content), SIZES);
  return (
    <section>
      <div className="hall-paged">
        <div ref={box} className="hall-text-columns">
          <h2>{heading}</h2>
          {children}
        </div>
      </div>
      <PageNumber page={page} pages={pages} />
    </section>
  );
}
