import "./ending-scene.css";
import type { ReactNode } from "react";
import { resultOf } from "../../features/ending/agreed.js";
import { AdoptedWording, NotAgreed, RankedTopics, Seal } from "../../features/ending/ending-parts.js";
import { shortWordingOf, useAgreed } from "../../features/ending/use-agreed.js";
import { Multilingual, Title } from "../../features/hall/hall-languages.js";
import { PageNumber, usePagination } from "../../features/hall/pagination.js";
import type { HallRoundTable } from "../../features/hall/types.js";
import { t } from "../../messages/messages.js";
import { Mark } from "../../parts/ballot/mark.js";
import { BreakScene } from "./break-scene.js";

/** Largest and smallest text size, as fractions of the screen height. */
const SIZES = { largest: 1 / 28, smallest: 1 / 34 };

/** Of more texts, only titles and results are shown, so that the room sees them all before it leaves. */
const TEXTS_WITH_WORDING = 4;

/** "What we agreed". A round table without any priority or text only says that it has ended. */
export function EndingScene({ roundTable }: { readonly roundTable: HallRoundTable }) {
  const { agreed } = useAgreed(roundTable.id);
  const texts = agreed ? [...agreed.adopted, ...agreed.notAdopted, ...agreed.undecided] : [];
  if (!agreed || agreed.rankings.length + texts.length === 0)
    return <BreakScene kind="closed" roundTable={roundTable} />;
  const { rankings, adopted } = agreed;
  const titles = new Map(roundTable.agendaItems.flatMap((item) => item.recommendations).map((text) => [text.id, text]));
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
        {rankings.length > 0 && (
          <Column heading={t("ending.priorities")} content={rankings}>
            {rankings.map((ranking) => (
              <RankedTopics key={ranking.id} ranking={ranking} />
            ))}
          </Column>
        )}
        <Column heading={t("ending.adopted")} content={texts}>
          {adopted.map((text) => {
            const title = titles.get(text.id);
            const wording = adopted.length <= TEXTS_WITH_WORDING && shortWordingOf(text);
            return (
              <article key={text.id}>
                <div className="ending-card-head">
                  <h3>
                    <Mark kind="FOR" />
                    {title ? <Title of={title} /> : <bdi>{text.title}</bdi>}
                  </h3>
                  <p className="ending-note">{resultOf(text)}</p>
                </div>
                {wording && <AdoptedWording wording={wording} />}
              </article>
            );
          })}
          <NotAgreed agreed={agreed} />
        </Column>
      </div>
    </>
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
