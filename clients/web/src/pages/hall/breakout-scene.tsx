import type { Locale } from "../../api/generated/types.js";
import { number } from "../../messages/formats.js";
import { type Language, t } from "../../messages/messages.js";
import { causeOf } from "../../parts/failure.js";
import { nameOf } from "../../parts/names.js";
import {
  type Breakout,
  expectedAnswers,
  type Idea,
  ideasByTopic,
  type Ranking,
  type Topic,
} from "../../features/breakout/breakout-state.js";
import { useBreakout } from "../../features/breakout/use-breakout.js";
import { Place, varsOf } from "../../features/priority-table/regions.js";
import { Head, InLanguage, pagesOf, usePage, type Wording, Wordings } from "./breakout-parts.js";
import { type HallLanguage, useLoadedLanguages } from "../../features/hall/hall-languages.js";
import { PageNumber } from "../../features/hall/pagination.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import { SpeakerScene } from "./speaker-scene.js";

const NEWEST_IDEAS = 4;
const TOPICS_ON_PAGE = 6;

interface BreakoutSceneProps {
  readonly item: HallRoundTable["agendaItems"][number];
  readonly roundTable: HallRoundTable;
}

interface PartProps extends BreakoutSceneProps {
  readonly breakout: Breakout;
  readonly languages: readonly HallLanguage[];
}

/** What the hall looks at: an open ranking, the speaker, the result of the ranking, or the ideas. */
export default function BreakoutScene({ item, roundTable }: BreakoutSceneProps) {
  const { breakout, error } = useBreakout(item, null);
  const languages = useLoadedLanguages(roundTable.conference.workingLanguages, "priorities");
  if (roundTable.speaker && !breakout?.ranking?.isOpen) return <SpeakerScene roundTable={roundTable} />;
  if (!breakout || !languages) return error ? <p>{causeOf(error)}</p> : null;
  const props = { item, roundTable, breakout, languages };
  const { ranking } = breakout;
  if (!ranking) return <Gathering {...props} />;
  return ranking.isOpen ? <OpenRanking {...props} ranking={ranking} /> : <Result {...props} ranking={ranking} />;
}

function Gathering({ item, roundTable, breakout, languages }: PartProps) {
  const { ideas, topics, hidesNames } = breakout;
  const pages = pagesOf(topics, TOPICS_ON_PAGE);
  const page = usePage(pages.length);
  const groups = ideasByTopic(breakout);
  const authorOf = ({ delegation }: Idea): string | undefined => {
    const seat = roundTable.seats.find((one) => one.delegation.id === delegation?.id);
    return hidesNames || !seat ? undefined : nameOf(seat.delegation);
  };
  const newest = [...ideas.values()].slice(-NEWEST_IDEAS).reverse();
  return (
    <>
      <Head title={questionOf(breakout, languages) ?? [{ text: item.title, language: undefined }]}>
        <b>{number(ideas.size)}</b>
        <br />
        {t("priorities.hall.ideas", { count: ideas.size })}
      </Head>
      <div className="hall-gathering">
        {ideas.size === 0 ? (
          <p className="hall-invitation">
            <Wordings wordings={languages.map(({ t, language }) => ({ text: t("priorities.hall.post"), language }))} />
          </p>
        ) : (
          <ul className="hall-ideas" aria-label={t("breakout.ideas")}>
            {newest.map((idea) => (
              <IdeaRow key={idea.id} idea={idea} author={authorOf(idea)} />
            ))}
          </ul>
        )}
        {topics.length > 0 && (
          <ul className="hall-topics" aria-label={t("board.topics")}>
            {pages[page]!.map((topic) => (
              <li key={topic.id}>
                <Wordings wordings={titlesOf(topic, languages)} />
                <span className="hall-topic-size">
                  {t("breakout.ideaCount", { count: groups.get(topic.id)!.length })}
                </span>
              </li>
            ))}
          </ul>
        )}
      </div>
      <PageNumber page={page} pages={pages.length} />
    </>
  );
}

function IdeaRow({ idea, author }: { readonly idea: Idea; readonly author: string | undefined }) {
  return (
    <li>
      <p className="hall-idea-by">
        {author && <bdi>{author}</bdi>}
        <span>{t(`breakout.kind.${idea.kind}`)}</span>
        {idea.supportCount > 0 && <span>{t("breakout.haveThisToo", { count: idea.supportCount })}</span>}
      </p>
      <p className="hall-idea" style={varsOf({ letters: idea.body.length })}>
        <InLanguage text={idea.body} language={languageOf(idea.locale)} />
      </p>
    </li>
  );
}

function OpenRanking({ roundTable, breakout, languages, ranking }: PartProps & { readonly ranking: Ranking }) {
  const pages = pagesOf(breakout.topics, 2 * TOPICS_ON_PAGE);
  const page = usePage(pages.length);
  const expected = expectedAnswers(ranking, roundTable.seats);
  return (
    <>
      <Head title={languages.map(({ t, language }) => ({ text: t("priorities.hall.choose"), language }))}>
        <Answers count={ranking.answerCount} of={expected} />
        {t("priorities.hall.mayName", { count: ranking.priorityCount })}
      </Head>
      <Strokes count={ranking.answerCount} of={expected} />
      <ul className="hall-topics is-choice" aria-label={t("board.topics")}>
        {pages[page]!.map((topic) => (
          <li key={topic.id}>
            <Wordings wordings={titlesOf(topic, languages)} />
          </li>
        ))}
      </ul>
      <PageNumber page={page} pages={pages.length} />
    </>
  );
}

function Result({ roundTable, languages, ranking }: PartProps & { readonly ranking: Ranking }) {
  const { answerCount, expectedCount, priorityCount, result } = ranking;
  const pages = pagesOf(result ?? [], TOPICS_ON_PAGE);
  const page = usePage(pages.length);
  const title = languages.map(({ t, language }) => {
    const name = roundTable.region?.names.find(({ locale }) => languageOf(locale) === language)?.name;
    return { text: name ? t("priorities.hall.ofRegion", { name }) : t("priorities.hall.ours"), language };
  });
  return (
    <>
      <Head title={title}>
        <Answers count={answerCount} of={expectedCount} />
        {t("priorities.hall.named", { count: priorityCount })}
      </Head>
      <ol className="hall-ranking">
        {pages[page]!.map(({ topic, rank, count }) => (
          <li key={topic.id}>
            <Place rank={rank} isTop={rank <= priorityCount && count > 0} />
            <Wordings wordings={titlesOf(topic, languages)} />
            <Strokes count={count} of={answerCount} />
            <span className="number">
              {number(count)}
              <span className="unseen"> {t("priorities.of", { of: answerCount })}</span>
            </span>
          </li>
        ))}
      </ol>
      <PageNumber page={page} pages={pages.length} />
    </>
  );
}

function Answers({ count, of }: { readonly count: number; readonly of: number }) {
  return (
    <>
      <b>{t("breakout.result.count", { count, of })}</b> {t("priorities.hall.answered")}
      <br />
    </>
  );
}

/** One stroke for each delegation. The number beside it says the same. */
function Strokes({ count, of }: { readonly count: number; readonly of: number }) {
  return (
    <span className="hall-strokes" aria-hidden="true" style={varsOf({ count, of: Math.max(1, of) })}>
      <i />
    </span>
  );
}

const languageOf = (locale: Locale): Language => locale.toLowerCase() as Language;

/** Returns the titles in the order of the hall's languages, or else the first one that the topic got. */
function titlesOf({ titles }: Topic, languages: readonly HallLanguage[]): Wording[] {
  const all = titles.map(({ title, locale }) => ({ text: title, language: languageOf(locale) }));
  const shown = languages.flatMap(({ language }) => all.filter((one) => one.language === language));
  return shown.length > 0 ? shown : all.slice(0, 1);
}

/** The API repeats the first wording for languages that have none, so the language of a repeated one is not known. */
function questionOf({ question }: Breakout, languages: readonly HallLanguage[]): Wording[] | null {
  const wordings = languages.flatMap(({ language }) => {
    const text = question[language.toUpperCase() as Locale];
    const isRepeated = Object.values(question).filter((other) => other === text).length > 1;
    return text === null ? [] : [{ text, language: isRepeated ? undefined : language }];
  });
  return wordings.length > 0 ? wordings : null;
}
