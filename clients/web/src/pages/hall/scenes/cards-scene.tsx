import "../../../features/report-back/cards.css";
import "./cards-scene.css";
import { useLayoutEffect, useRef, useState } from "react";
import { HallRegionCardsDocument } from "../../../api/generated/report-back.js";
import type { HallRegionCardsQuery } from "../../../api/generated/types.js";
import { useHallLanguages } from "../../../features/hall/hall-languages.js";
import { PageNumber } from "../../../features/hall/pagination.js";
import type { HallRoundTable } from "../../../features/hall/types.js";
import { FirstPriorities, summaryOf } from "../../../features/report-back/card.js";
import { type Card, cardsOf, titleOf } from "../../../features/report-back/cards.js";
import { fitCards } from "../../../features/report-back/fit-cards.js";
import { type ItemIn, useCards } from "../../../features/report-back/use-cards.js";
import { type Language, t } from "../../../messages/messages.js";
import { causeOf } from "../../../parts/failure.js";
import { Icon } from "../../../parts/icon.js";
import { Head, InLanguage, usePage } from "./breakout-parts.js";
import { PresentationFirst } from "./presentation-scene.js";

type Item = HallRoundTable["agendaItems"][number];
type Brought = ItemIn<HallRegionCardsQuery>;

const TEXTS_ON_CARD = 3;

/** A card for each region that met. It stays while somebody speaks, because the speeches are about it. */
export function CardsScene({ item }: { readonly item: Item }) {
  const { item: brought, error } = useCards(HallRegionCardsDocument, item.id);
  const scene = brought ? <Pages item={item} brought={brought} /> : error && <p>{causeOf(error)}</p>;
  if (!item.presentation) return scene;
  return (
    <PresentationFirst id={item.presentation.id} step="cards">
      {scene}
    </PresentationFirst>
  );
}

function Pages({ item, brought }: { readonly item: Item; readonly brought: Brought }) {
  const languages = useHallLanguages();
  const box = useRef<HTMLUListElement>(null);
  const [pages, setPages] = useState(1);
  const page = usePage(pages);
  const words = JSON.stringify([brought, item.recommendations.map(({ ar, en, es, fr }) => [ar, en, es, fr])]);
  useLayoutEffect(() => {
    const fit = (): void => setPages(fitCards(box.current!));
    const watcher = new ResizeObserver(fit);
    watcher.observe(box.current!);
    document.fonts.addEventListener("loadingdone", fit);
    fit();
    return () => {
      watcher.disconnect();
      document.fonts.removeEventListener("loadingdone", fit);
    };
  }, [words, languages]);
  return (
    <>
      <Head title={languages.map(({ t, language }) => ({ text: t("brought.title"), language }))}>{null}</Head>
      <div className="hall-cards">
        <ul ref={box} style={{ translate: `0 calc(${-page} * (100% + 1rem))` }}>
          {cardsOf(brought).map((card) => (
            <HallCard key={card.id} card={card} item={item} brought={brought} />
          ))}
        </ul>
      </div>
      <PageNumber page={page} pages={pages} />
    </>
  );
}

function HallCard({ card, item, brought }: { readonly card: Card; readonly item: Item; readonly brought: Brought }) {
  const topics = brought.priorityTable?.reports.flatMap((report) => report.topics) ?? [];
  const translationsOf = (id: string) => {
    const topic = topics.find((other) => other.id === id)!;
    return <OtherLanguages shown={titleOf(topic)} textIn={(language) => topic[language]} />;
  };
  const further = card.texts.length - TEXTS_ON_CARD;
  return (
    <li className="hall-card">
      <h3>
        <bdi>{card.name}</bdi>
      </h3>
      {(card.report?.isBySupport ?? true) && <p className="quiet">{summaryOf(card)}</p>}
      {card.report && <FirstPriorities card={card} below={translationsOf} />}
      {card.texts.length > 0 && (
        <ul className="brought-texts">
          {card.texts.slice(0, TEXTS_ON_CARD).map(({ id, title }) => (
            <li key={id}>
              <Icon name="page" />
              <span>
                <bdi>{title}</bdi>
                <OtherLanguages
                  shown={title}
                  textIn={(language) => item.recommendations.find((text) => text.id === id)?.[language]}
                />
              </span>
            </li>
          ))}
          {further > 0 && <li className="quiet">{t("brought.moreTexts", { count: further })}</li>}
        </ul>
      )}
    </li>
  );
}

interface OtherLanguagesProps {
  readonly shown: string;
  readonly textIn: (language: Language) => string | undefined;
}

/** The API repeats the original for a language that lacks a translation, so equal texts are shown once. */
function OtherLanguages({ shown, textIn }: OtherLanguagesProps) {
  const others = new Set(useHallLanguages().flatMap(({ language }) => textIn(language) ?? []));
  others.delete(shown);
  if (others.size === 0) return null;
  return (
    <small className="hall-card-others">
      {[...others].map((text) => (
        <InLanguage key={text} text={text} language={undefined} />
      ))}
    </small>
  );
}
