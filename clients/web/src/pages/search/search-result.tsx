import { useEffect, useRef } from "react";
import { Link } from "wouter";
import type { SearchResultsQuery } from "../../api/generated/types.js";
import { Marks } from "../../features/translation/marks.js";
import { t } from "../../messages/messages.js";
import { nameOf } from "../../parts/names.js";
import { Corrigenda } from "../../features/corrigenda/corrigenda.js";
import { Paragraphs } from "../../parts/text/paragraphs.js";
import { numberOf } from "../../parts/text/voting-order.js";
import { OPENS_TEXT } from "../../parts/routes.js";

type Hit = NonNullable<SearchResultsQuery["search"]>["hits"]["edges"][number]["node"];

interface Place {
  readonly title: string;
  readonly href?: string;
  /** Who wrote it and where it stands. */
  readonly details: readonly (string | null | undefined)[];
  /** The text to unfold, if the link does not lead to it. */
  readonly whole?: string | null;
}

/** One result: what it is, where it stands, and its words with the matches marked. */
export function SearchResult({ hit, takesFocus }: { readonly hit: Hit; readonly takesFocus: boolean }) {
  const item = useRef<HTMLLIElement>(null);
  useEffect(() => void (takesFocus && item.current?.focus()), [takesFocus]);
  const place = placeOf(hit);
  if (!place) return null;
  const { title, href, whole } = place;
  const { conclusion, paragraphNumber: number } = hit;
  const excerpt = hit.excerpt.map(({ text }) => text).join("");
  const details = [
    ...place.details,
    number && t("search.paragraph", { number }),
    hit.amendment && numberOf(hit.amendment),
    hit.isByMachine && t("search.byMachine"),
  ];
  const repeatsTitle = excerpt === title && !hit.excerpt.some(({ isMatch }) => isMatch);
  const language = hit.locale?.toLowerCase();
  return (
    <li ref={item} tabIndex={-1} className="panel">
      <p className="quiet small">
        <strong>{t(`search.one.${hit.kind}`)}</strong>
        {details.filter(Boolean).map((detail, index) => (
          <span key={index}>
            {" · "}
            <bdi>{detail}</bdi>
          </span>
        ))}
      </p>
      <h2>
        {href ? (
          <Link href={href} state={OPENS_TEXT}>
            <bdi>{title}</bdi>
          </Link>
        ) : (
          <bdi>{title}</bdi>
        )}
      </h2>
      {!repeatsTitle && (
        <p className="search-excerpt words" lang={language} dir="auto">
          {hit.excerpt.map(({ text, isMatch }, index) => (isMatch ? <mark key={index}>{text}</mark> : text))}
        </p>
      )}
      {conclusion && (conclusion.original.length > 1 || conclusion.original[0]?.text !== excerpt) && (
        <details>
          <summary>{t("search.whole")}</summary>
          <Paragraphs paragraphs={conclusion.paragraphs} original={conclusion.original} />
        </details>
      )}
      {conclusion && <Marks marks={conclusion.marks} className="small quiet" />}
      {conclusion && <Corrigenda corrigenda={conclusion.corrigenda} />}
      {whole && whole !== excerpt && (
        <details>
          <summary>{t("search.whole")}</summary>
          <p className="search-whole" dir="auto">
            {whole}
          </p>
        </details>
      )}
    </li>
  );
}

/** Returns null for an idea that was withdrawn during the search. */
function placeOf({ recommendation, amendment, comment, idea, topic, conclusion }: Hit): Place | null {
  if (conclusion)
    return {
      title: conclusion.title,
      details: [conclusion.symbol],
    };
  if (idea) {
    const { title, roundTable } = idea.breakout.agendaItem;
    const details = [idea.delegation && nameOf(idea.delegation), roundTable.title, idea.topic?.title];
    return { title, href: `/table/${roundTable.id}/text/${idea.breakout.id}`, details, whole: idea.body };
  }
  if (topic) {
    const { title, roundTable } = topic.breakout.agendaItem;
    return {
      title: topic.title,
      href: `/table/${roundTable.id}/text/${topic.breakout.id}`,
      details: [roundTable.title, title],
    };
  }
  const proposer = (recommendation ?? amendment)?.proposedBy;
  const text = recommendation ?? (amendment ?? comment)?.recommendation;
  if (!text) return null;
  const { roundTable } = text.agendaItem;
  return {
    title: text.title,
    href: `/table/${roundTable.id}/text/${text.id}${comment ? `#comment-${comment.id}` : ""}`,
    details: [proposer ? nameOf(proposer) : comment?.author.displayName, roundTable.title, recommendation?.symbol],
  };
}
