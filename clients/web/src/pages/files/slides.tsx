import { useState } from "react";
import { AgendaWithSpeakersDocument } from "../../api/generated/presentations.js";
import { SlidesButtons } from "../../features/presentation/about.js";
import { list } from "../../messages/formats.js";
import { locale, t } from "../../messages/messages.js";
import { AnchorHeading } from "../../parts/anchor-heading.js";
import { Loading } from "../../parts/frame/loading.js";
import { useQuery } from "../../parts/requests/use-query.js";

/** The slides of each round table are a query of their own. With more round tables, they wait for a click. */
const OPEN_TABLES = 10;

interface RoundTable {
  readonly id: string;
  readonly title: string;
  readonly slidesCount: number;
}

/** The slides of all presentations, by round table. Without any, only those who came for them get the section. */
export function Slides({ roundTables }: { readonly roundTables: readonly RoundTable[] }) {
  const withSlides = roundTables.filter(({ slidesCount }) => slidesCount > 0);
  if (withSlides.length === 0 && location.hash !== "#slides") return null;
  return (
    <section className="panel files-slides" aria-labelledby="slides">
      <AnchorHeading id="slides">{t("presentation.slidesName")}</AnchorHeading>
      {withSlides.length === 0 && <p className="quiet">{t("files.noSlides")}</p>}
      {withSlides.map((roundTable) => (
        <SlidesOf key={roundTable.id} roundTable={roundTable} startsOpen={withSlides.length <= OPEN_TABLES} />
      ))}
    </section>
  );
}

function SlidesOf({ roundTable, startsOpen }: { readonly roundTable: RoundTable; readonly startsOpen: boolean }) {
  const [isOpen, setOpen] = useState(startsOpen);
  const [{ data, error }, execute] = useQuery({
    query: AgendaWithSpeakersDocument,
    variables: { id: roundTable.id, locale: locale() },
    requestPolicy: "network-only",
    pause: !isOpen,
  });
  const items = data?.roundTable?.agendaItems.filter(({ presentation }) => presentation?.slides.length) ?? [];
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>
        <bdi>{roundTable.title}</bdi>
      </summary>
      <ul>
        {items.map(({ id, title, presentation }) => (
          <li key={id}>
            {title !== roundTable.title && (
              <p>
                <bdi>{title}</bdi>
              </p>
            )}
            <p className="small quiet">
              <bdi>{list(presentation!.speakers.map(({ name }) => name))}</bdi>
            </p>
            <SlidesButtons slides={presentation!.slides} title={title} />
          </li>
        ))}
      </ul>
      {isOpen && !data && <Loading error={error} retry={execute} />}
    </details>
  );
}
