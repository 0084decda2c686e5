import { expectedAnswers, ideasByTopic, type Ranking } from "../../../features/breakout/state/breakout-state.js";
import { useBreakout } from "../../../features/breakout/state/use-breakout.js";
import { useHallLanguages } from "../../../features/hall/hall-languages.js";
import { writtenQuestion } from "../../../features/breakout/state/written.js";
import { useHallWords } from "../../../features/hall/hall-words.js";
import { Place, varsOf } from "../../../features/priority-table/regions.js";
import { number } from "../../../messages/formats.js";
import { t } from "../../../messages/messages.js";
import { causeOf } from "../../../parts/failure.js";
import { IdeaBy, IdeaWords, languageOf, type PartProps, titlesOf, wordingsOf } from "./breakout-contents.js";
import { Head, Paged, Wordings } from "./breakout-parts.js";
import { ShownScene, shownIn } from "./shown-scene.js";
import { SpeakerScene } from "./speaker-scene.js";
import { HowToTakePart } from "./taking-part.js";
import { PresentationFirst } from "./presentation-scene.js";

const NEWEST_IDEAS = 4;

/** An item can have a presentation too, whose polls and questions interrupt the breakout. */
export function BreakoutScene({ item, roundTable }: Pick<PartProps, "item" | "roundTable">) {
  const { breakout, error } = useBreakout(item, null);
  const languages = useHallLanguages();
  const wordsOf = useHallWords(item.id);
  const scene = breakout ? (
    <StepScene item={item} roundTable={roundTable} breakout={breakout} languages={languages} wordsOf={wordsOf} />
  ) : roundTable.speaker ? (
    <SpeakerScene roundTable={roundTable} />
  ) : (
    error && <p>{causeOf(error)}</p>
  );
  if (!item.presentation) return scene;
  const step = breakout ? [breakout.shown?.id, breakout.ranking?.id, breakout.ranking?.isOpen].join() : undefined;
  return (
    <PresentationFirst id={item.presentation.id} step={step}>
      {scene}
    </PresentationFirst>
  );
}

/** What the hall looks at: what the chair shows, an open ranking, the speaker, the result of the ranking, or the ideas. */
function StepScene(props: PartProps) {
  const { roundTable, breakout } = props;
  const { ranking } = breakout;
  const shown = shownIn(breakout);
  if (shown) return <ShownScene {...props} shown={shown} key={shown.id} />;
  if (ranking?.isOpen) return <OpenRanking {...props} ranking={ranking} />;
  if (roundTable.speaker) return <SpeakerScene roundTable={roundTable} />;
  return ranking ? <Result {...props} ranking={ranking} /> : <Gathering {...props} />;
}

function Gathering(props: PartProps) {
  const { item, roundTable, breakout, languages } = props;
  const { ideas, topics } = breakout;
  const groups = ideasByTopic(breakout);
  const newest = [...ideas.values()].slice(-NEWEST_IDEAS).reverse();
  return (
    <>
      <Head title={wordingsOf(writtenQuestion(breakout, item), props)} breakout={breakout}>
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
              <li key={idea.id}>
                <IdeaBy idea={idea} {...props} />
                <p className="hall-idea" style={varsOf({ letters: idea.body.length })}>
                  <IdeaWords idea={idea} {...props} />
                </p>
              </li>
            ))}
          </ul>
        )}
        {topics.length > 0 && (
          <Paged of={allTitles(props)}>
            <ul className="hall-topics" aria-label={t("board.topics")}>
              {topics.map((topic) => (
                <li key={topic.id}>
                  <Wordings wordings={titlesOf(topic, props)} />
                  <span className="hall-topic-size">
                    {t("breakout.ideaCount", { count: groups.get(topic.id)!.length })}
                  </span>
                </li>
              ))}
            </ul>
          </Paged>
        )}
        <HowToTakePart roundTable={roundTable} />
      </div>
    </>
  );
}

function OpenRanking({ ranking, ...props }: PartProps & { readonly ranking: Ranking }) {
  const { roundTable, breakout, languages } = props;
  const expected = expectedAnswers(ranking, roundTable.seats);
  const title = languages.map(({ t, language }) => ({ text: t("priorities.hall.choose"), language }));
  return (
    <>
      <Head title={title} breakout={breakout}>
        <Answers count={ranking.answerCount} of={expected} />
        {t("priorities.hall.mayName", { count: ranking.priorityCount })}
      </Head>
      <Strokes count={ranking.answerCount} of={expected} />
      <Paged of={allTitles(props)}>
        <ul className="hall-topics is-choice" aria-label={t("board.topics")}>
          {breakout.topics.map((topic) => (
            <li key={topic.id}>
              <Wordings wordings={titlesOf(topic, props)} />
            </li>
          ))}
        </ul>
      </Paged>
    </>
  );
}

function Result({ ranking, ...props }: PartProps & { readonly ranking: Ranking }) {
  const { roundTable, breakout, languages } = props;
  const { answerCount, expectedCount, priorityCount, result } = ranking;
  const title = languages.map(({ t, language }) => {
    const name = roundTable.region?.names.find(({ locale }) => languageOf(locale) === language)?.name;
    return { text: name ? t("priorities.hall.ofRegion", { name }) : t("priorities.hall.ours"), language };
  });
  return (
    <>
      <Head title={title} breakout={breakout}>
        <Answers count={answerCount} of={expectedCount} />
        {t("priorities.hall.named", { count: priorityCount })}
      </Head>
      <Paged of={JSON.stringify(result) + allTitles(props)}>
        <ol className="hall-ranking">
          {result?.map(({ topic, rank, count }) => (
            <li key={topic.id}>
              <Place rank={rank} top={priorityCount} />
              <Wordings wordings={titlesOf(topic, props)} />
              <Strokes count={count} of={answerCount} />
              <span className="number">
                {number(count)}
                <span className="unseen"> {t("priorities.of", { of: answerCount })}</span>
              </span>
            </li>
          ))}
        </ol>
      </Paged>
    </>
  );
}

const allTitles = (props: PartProps): string =>
  JSON.stringify(props.breakout.topics.map((one) => titlesOf(one, props)));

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
