import type { ReactNode } from "react";
import type { Locale, TranslatedWordsFragment } from "../../api/generated/types.js";
import { number } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { TallyBars } from "../../parts/ballot/tally-bars.js";
import { Icon } from "../../parts/icon.js";
import { rankOf } from "../../parts/rank.js";
import { Pieces } from "../../parts/text/pieces.js";
import { BreakoutIcon } from "../breakout/idea-parts.js";
import { Place, varsOf } from "../priority-table/regions.js";
import { TranslationLabel } from "../translation/label.js";
import { readingOf } from "../translation/reading.js";
import { type Card, expectedIn, type Quote } from "./card.js";

const SHOWN_TOPICS = 5;
const SHOWN_COMMENTS = 2;

type Of<Kind> = { readonly card: Extract<Card, { kind: Kind }> };

/** What a region says, ranks, drafts or votes on. */
export function CardContent({ card, isSplit }: { readonly card: Card; readonly isSplit: boolean }) {
  switch (card.kind) {
    case "idle":
      return <p className="quiet">{t("wall.nothing")}</p>;
    case "ideas":
      return <NewestIdeas card={card} />;
    case "ranking":
      return <Topics card={card} />;
    case "text":
      return <Drafted card={card} />;
    case "vote":
      return <Vote card={card} />;
    case "result":
      return <Result card={card} isSplit={isSplit} />;
  }
}

/** Staff receive hidden names, but others easily see a wall. */
function NewestIdeas({ card: { ideas } }: Of<"ideas">) {
  if (ideas.ideaCount === 0)
    return <p className="quiet">{t(ideas.isOpen ? "board.step.waitForIdeas" : "wall.nothing")}</p>;
  return (
    <ul className="wall-said">
      {ideas.ideas.nodes.toReversed().map((idea) => (
        <Said key={idea.id} words={idea} author={ideas.hidesNames ? undefined : idea.delegation?.name}>
          <span className="idea-kind" data-kind={idea.kind}>
            <BreakoutIcon name={idea.kind} />
            <span className="unseen">{t(`breakout.kind.${idea.kind}`)}</span>
          </span>
        </Said>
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
  /** Stands before the author. */
  readonly children?: ReactNode;
}

/** An idea or a comment, in the reader's language if it has been translated. */
function Said({ words: { id, body, locale: written, translations }, author, children }: SaidProps) {
  const { state, from, parts } = readingOf({ id, locale: written, texts: [body ?? ""] }, translations, locale());
  const { text, locale: shown } = parts[0]!;
  return (
    <li>
      <p className="wall-author">
        {children} <bdi>{author}</bdi>
      </p>
      <p className="wall-words" dir="auto" lang={shown?.toLowerCase()}>
        {text}
      </p>
      {from && (state === "machine" || state === "outdated") && <TranslationLabel state={state} from={from} />}
    </li>
  );
}

/** An open ranking shows no counts, here as in the region. */
function Topics({ card: { ranking, topics } }: Of<"ranking">) {
  if (!ranking.result)
    return (
      <ul className="wall-said">
        {topics.slice(0, SHOWN_TOPICS).map(({ id, title }) => (
          <li key={id} dir="auto">
            {title}
          </li>
        ))}
      </ul>
    );
  return (
    <ol className="wall-topics">
      {ranking.result.slice(0, SHOWN_TOPICS).map(({ rank, count, topic }) => (
        <li key={topic.id} style={varsOf({ share: count / Math.max(1, ranking.answerCount) })}>
          <Place rank={rankOf({ rank, count })} top={1} /> <bdi>{topic.title}</bdi>{" "}
          <b className="number">{number(count)}</b>
        </li>
      ))}
    </ol>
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

function Vote({ card: { ballot, votes, quote } }: Of<"vote">) {
  const { amendment, motion, mode } = ballot;
  const pieces = amendment && (amendment.inLanguage?.pieces ?? amendment.pieces);
  return (
    <>
      {quote && !pieces && !motion ? (
        <Quoted quote={quote} heading={t("wall.adopt", { title: quote.title })} />
      ) : (
        <h4 dir="auto">{pieces && quote ? t("wall.change", { title: quote.title }) : ballot.question}</h4>
      )}
      {pieces && (
        <blockquote className="wall-words" dir="auto">
          <Pieces pieces={pieces} />
        </blockquote>
      )}
      {votes && mode !== "CONSENSUS" && (
        <div className="wall-last">
          <TallyBars {...votes} expected={expectedIn(votes)} caption={t("tally.title")} />
        </div>
      )}
    </>
  );
}

function Result({ card: { text, ballot, quote }, isSplit }: Of<"result"> & { readonly isSplit: boolean }) {
  const decision = ballot?.decision;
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
  t(outcome === "ADOPTED" ? "ending.consensus" : "decision.NO_CONSENSUS");
