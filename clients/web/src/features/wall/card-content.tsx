import type { Locale, TranslatedWordsFragment } from "../../api/generated/types.js";
import { number } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { enumLabel } from "../../parts/forms/action.js";
import { TallyBars } from "../../parts/ballot/tally-bars.js";
import { Icon } from "../../parts/icon.js";
import { Pieces } from "../../parts/text/pieces.js";
import { Place, varsOf } from "../priority-table/regions.js";
import { expectedIn, isOnWholeText } from "../region-step/ballot-end.js";
import { piecesOf, progressOf, subjectOf } from "../region-step/step-words.js";
import { TranslationLabel } from "../translation/label.js";
import { readingOf } from "../translation/reading.js";
import type { Breakout, Card, Quote, Region, Text } from "./card.js";
import { excerptOf } from "./excerpt.js";

const SHOWN_TOPICS = 5;
const SHOWN_COMMENTS = 2;

type Of<Kind> = { readonly card: Extract<Card, { kind: Kind }> };

interface CardContentProps {
  readonly card: Card;
  readonly region: Region;
  readonly isSplit: boolean;
}

/** What a region says, ranks, drafts or votes on. */
export function CardContent({ card, region, isSplit }: CardContentProps) {
  switch (card.kind) {
    case "idle":
      return <p className="quiet">{t("wall.nothing")}</p>;
    case "ideas":
      return <NewestIdeas card={card} breakout={region.plan!.breakout!} />;
    case "ranking":
      return <Topics card={card} />;
    case "text":
      return <Drafted card={card} />;
    case "texts":
      return <Titles rows={card.texts.map(rowOfText)} />;
    case "change":
      return <Changed heading={card.title} change={card.change} />;
    case "votes":
      return <Titles rows={card.ballots.map(rowOfBallot)} />;
    case "results":
      return (
        <Titles rows={card.texts.map((text) => ({ ...rowOfText(text), words: enumLabel("textState", text.state) }))} />
      );
    case "vote":
      return <Vote card={card} />;
    case "result":
      return <Result card={card} isSplit={isSplit} />;
  }
}

/** Staff receive hidden names, but others easily see a wall. */
function NewestIdeas({ card: { ideas }, breakout }: Of<"ideas"> & { readonly breakout: Breakout }) {
  if (ideas.ideaCount === 0)
    return <p className="quiet">{t(breakout.isOpen ? "board.step.waitForIdeas" : "wall.nothing")}</p>;
  return (
    <ul className="wall-said">
      {ideas.ideas.nodes.toReversed().map((idea) => (
        <Said key={idea.id} words={idea} author={breakout.hidesNames ? undefined : idea.delegation?.name} />
      ))}
    </ul>
  );
}

interface SaidProps {
  readonly words: {
    readonly id: string;
    readonly body: string | null;
    readonly locale: Locale | null;
    readonly translations: readonly TranslatedWordsFragment[];
  };
  readonly author: string | undefined;
}

/** An idea or a comment, in the reader's language if it has been translated. */
function Said({ words: { id, body, locale: written, translations }, author }: SaidProps) {
  const { state, from, parts } = readingOf({ id, locale: written, texts: [body ?? ""] }, translations, locale());
  const { text, locale: shown } = parts[0]!;
  return (
    <li>
      {author && (
        <p className="wall-author">
          <bdi>{author}</bdi>
        </p>
      )}
      <p className="wall-words" dir="auto" lang={shown?.toLowerCase()}>
        {text}
      </p>
      {from && (state === "machine" || state === "outdated") && <TranslationLabel state={state} from={from} />}
    </li>
  );
}

/** An open ranking shows no counts, here as in the region. The topic of an erased idea has no title. */
function Topics({ card: { ranking, topics } }: Of<"ranking">) {
  if (!ranking.result) return <Titles rows={topics.filter(({ title }) => title !== "")} />;
  const chosen = ranking.result.filter(({ count, topic }) => count > 0 && topic.title !== "");
  return (
    <ol className="wall-topics">
      {chosen.slice(0, SHOWN_TOPICS).map(({ rank, count, topic }) => (
        <li key={topic.id} style={varsOf({ share: count / Math.max(1, ranking.answerCount) })}>
          <Place rank={rank} top={1} /> <bdi className="wall-words">{topic.title}</bdi>{" "}
          <b className="number">{number(count)}</b>
        </li>
      ))}
    </ol>
  );
}

interface Row {
  readonly id: string;
  readonly title: string;
  readonly words?: string;
}

const rowOfText = ({ id, title }: Text): Row => ({ id, title });

const rowOfBallot = (ballot: Of<"votes">["card"]["ballots"][number]): Row => ({
  id: ballot.id,
  title: isOnWholeText(ballot) ? ballot.recommendation.title : subjectOf(ballot),
  words: progressOf(ballot),
});

/** The button may act on all rows, so they scroll instead of being cut. */
function Titles({ rows }: { readonly rows: readonly Row[] }) {
  return (
    <ul className="wall-titles" tabIndex={0}>
      {rows.map(({ id, title, words }) => (
        <li key={id}>
          <p className="wall-words" dir="auto">
            {title}
          </p>
          {words && <p className="quiet">{words}</p>}
        </li>
      ))}
    </ul>
  );
}

function Changed({ heading, change }: { readonly heading: string; readonly change: Parameters<typeof piecesOf>[0] }) {
  return (
    <>
      <h4 dir="auto">{heading}</h4>
      <blockquote className="wall-change" dir="auto" tabIndex={0}>
        <Pieces pieces={excerptOf(piecesOf(change))} />
      </blockquote>
    </>
  );
}

function Quoted({ quote, heading = quote.title }: { readonly quote: Quote; readonly heading?: string }) {
  return (
    <>
      <h4>
        <bdi>{heading}</bdi>{" "}
        {quote.number && <span className="small quiet">{t("drafting.paragraph", { number: quote.number })}</span>}
      </h4>
      <blockquote className="wall-words" dir="auto">
        {quote.words}
      </blockquote>
    </>
  );
}

function Drafted({ card: { quote, comments } }: Of<"text">) {
  return (
    <>
      <Quoted quote={quote} />
      {comments.length > 0 && (
        <ul className="wall-said wall-last" aria-label={t("panel.comments")}>
          {comments.slice(0, SHOWN_COMMENTS).map((comment) => (
            <Said key={comment.id} words={comment} author={comment.delegation?.name ?? comment.author.displayName} />
          ))}
        </ul>
      )}
    </>
  );
}

function Vote({ card: { ballot, tally, quote } }: Of<"vote">) {
  const { amendment, motion, mode, turnout } = ballot;
  const heading = subjectOf(ballot);
  return (
    <>
      {amendment && !motion ? (
        <Changed heading={heading} change={amendment} />
      ) : quote && !motion ? (
        <Quoted quote={quote} heading={heading} />
      ) : (
        <h4 dir="auto">{heading}</h4>
      )}
      {turnout && mode !== "CONSENSUS" && (
        <div className="wall-last">
          <TallyBars turnout={turnout} tally={tally} expected={expectedIn(turnout)} caption={t("tally.title")} />
        </div>
      )}
    </>
  );
}

function Result({ card: { text, decision, quote }, isSplit }: Of<"result"> & { readonly isSplit: boolean }) {
  const isReady = text.state === "ADOPTED" && isSplit;
  const counts = decision?.tally ? t("ending.tally", decision.tally) : t("ending.secret");
  return (
    <>
      <Quoted quote={quote} />
      {(decision ?? isReady) && (
        <div className="wall-result wall-last" data-adopted={text.state !== "NOT_ADOPTED" || undefined}>
          {decision && <b>{decision.majority === "CONSENSUS" ? consensusWords(decision.outcome) : counts}</b>}
          {isReady && (
            <p className="small">
              <Icon name="check" /> {t("wall.ready")}
            </p>
          )}
        </div>
      )}
    </>
  );
}

const consensusWords = (outcome: string): string =>
  t(outcome === "ADOPTED" ? "ending.consensus" : "outcome.NO_CONSENSUS");
